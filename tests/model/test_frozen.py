"""A ``frozen`` class behaves as a frozen dataclass does."""

from __future__ import annotations

import inspect
import pickle
from dataclasses import FrozenInstanceError, dataclass, field, replace

import pytest

from generator._internal.model.frozen import frozen


@frozen
class Entry:
    number: int
    cells: list[str] = field(default_factory=list, hash=False)
    note: str = field(default="", compare=False, repr=False)


def test_equal_fields_make_equal_values_with_the_hash_of_their_tuple():
    assert Entry(1, ["a"], "one") == Entry(1, ["a"], "another")
    assert Entry(1, ["a"]) != Entry(1, ["b"])
    assert Entry(1) != (1, [])
    assert hash(Entry(1, ["a"])) == hash((1,))


def test_a_value_is_printed_without_its_hidden_fields():
    assert repr(Entry(1, ["a"], "secret")) == "Entry(number=1, cells=['a'])"


def test_a_value_is_replaced_and_pickled_whole():
    copied = pickle.loads(pickle.dumps(replace(Entry(1, ["a"], "one"), number=2)))

    assert (copied.number, copied.cells, copied.note) == (2, ["a"], "one")


def test_a_frozen_dataclass_may_extend_it():
    @dataclass(frozen=True)
    class Signed(Entry):
        signer: str = ""

    assert Signed(1, signer="甲").signer == "甲"
    assert Signed(1) != Entry(1)


def test_a_frozen_subclass_may_call_its_constructor():
    @dataclass(frozen=True, init=False)
    class First(Entry):
        def __init__(self) -> None:
            super().__init__(1)

    assert First().number == 1


def test_a_field_cannot_be_assigned():
    with pytest.raises(FrozenInstanceError):
        Entry(1).number = 2


def test_a_field_cannot_be_deleted():
    with pytest.raises(FrozenInstanceError):
        del Entry(1).number


def test_each_value_gets_its_own_default_from_a_factory():
    assert Entry(1).cells is not Entry(1).cells


def test_the_constructor_takes_and_computes_fields_as_a_dataclass_does():
    @frozen
    class Total:
        unit: str = field(default="yuan", kw_only=True)
        amounts: tuple[int, ...]
        seen: list[int] = field(default_factory=list, init=False)
        count: int = field(init=False)

        def __post_init__(self) -> None:
            object.__setattr__(self, "count", len(self.amounts))

    assert str(inspect.signature(Total)) == "(amounts: 'tuple[int, ...]', *, unit: 'str' = 'yuan') -> None"
    assert repr(Total((3, 4))).endswith("Total(unit='yuan', amounts=(3, 4), seen=[], count=2)")


def test_a_method_of_its_own_is_kept():
    @frozen
    class Name:
        text: str

        def __repr__(self) -> str:
            return "hidden"

    assert repr(Name("甲")) == "hidden"


@frozen
class Wide:
    """Has enough fields to be filled by plain assignments."""

    a: int = 1
    b: int = 2
    c: int = 3
    d: int = 4
    e: int = 5
    f: int = 6
    g: int = 7
    cells: list[str] = field(default_factory=list)
    class_when_made: type = field(init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "class_when_made", type(self))


def test_a_value_with_many_fields_is_frozen_before_anybody_sees_it():
    value = Wide(10, g=70)

    assert (value.a, value.b, value.g, value.cells) == (10, 2, 70, [])
    assert type(value) is value.class_when_made is Wide
    with pytest.raises(FrozenInstanceError):
        value.a = 2


def test_a_subclass_of_a_value_with_many_fields_keeps_its_class():
    class Wider(Wide):
        pass

    value = Wider(10)

    assert (type(value), value.a, value.g) == (Wider, 10, 7)
