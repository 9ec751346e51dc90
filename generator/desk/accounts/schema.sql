-- Times are seconds since 1970. Tokens are stored as their SHA-256, so that a copy of this file opens nothing.
CREATE TABLE accounts (
    number INTEGER PRIMARY KEY,
    name TEXT NOT NULL,
    plain_name TEXT NOT NULL UNIQUE,
    role TEXT NOT NULL,
    places TEXT NOT NULL,
    state TEXT NOT NULL,
    signer TEXT NOT NULL DEFAULT '',
    password_hash TEXT NOT NULL DEFAULT '',
    code_secret TEXT NOT NULL DEFAULT '',
    last_code_step INTEGER NOT NULL DEFAULT 0
);
CREATE TABLE invitations (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    expires INTEGER NOT NULL,
    is_used INTEGER NOT NULL DEFAULT 0
);
CREATE TABLE sessions (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    begun INTEGER NOT NULL,
    last_seen INTEGER NOT NULL
);
CREATE TABLE events (
    moment INTEGER NOT NULL,
    kind TEXT NOT NULL,
    account INTEGER NOT NULL REFERENCES accounts,
    actor INTEGER REFERENCES accounts
);
CREATE INDEX events_by_account ON events (account);
PRAGMA user_version = 1;
