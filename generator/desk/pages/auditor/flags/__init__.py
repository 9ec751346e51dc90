"""The worklist at the desk: auditors ask and close, villages answer.

A "red flag" is an audit rule, and a "flag" is one result of a rule. The worklist lists the flags. A "step" is
one entry in a flag's log, such as a question, a reminder, an answer or the closing. A flag is "gone" if it
has steps, but the records no longer raise it.
"""
