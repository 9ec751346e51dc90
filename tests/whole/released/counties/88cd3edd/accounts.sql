BEGIN TRANSACTION;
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
INSERT INTO "accounts" VALUES(1,'clerk','clerk','clerk','["dong/xi"]','active','','$argon2id$v=19$m=8,t=1,p=1$h0+mFsKUIa2OtI30dD0Gcw$lHBe1JwnhNUiIVxP4fR6LlUnqtYDROac0dCXWKc9oV0','',0);
INSERT INTO "accounts" VALUES(2,'auditor','auditor','auditor','["dong"]','active','','$argon2id$v=19$m=8,t=1,p=1$8k1jjDNhsJq5FUE7j5rOjg$0d8UKglfzFmpmXNIcS0C0nCda8VvLDl3KpiqOB+LgbM','',0);
CREATE TABLE events (
    moment INTEGER NOT NULL,
    kind TEXT NOT NULL,
    account INTEGER NOT NULL REFERENCES accounts,
    actor INTEGER REFERENCES accounts
);
INSERT INTO "events" VALUES(1795311000,'invited',1,NULL);
INSERT INTO "events" VALUES(1795311000,'accepted',1,NULL);
INSERT INTO "events" VALUES(1795311000,'signed-in',1,NULL);
INSERT INTO "events" VALUES(1795311000,'invited',2,NULL);
INSERT INTO "events" VALUES(1795311000,'accepted',2,NULL);
INSERT INTO "events" VALUES(1795311000,'signed-in',2,NULL);
CREATE TABLE invitations (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    expires INTEGER NOT NULL,
    is_used INTEGER NOT NULL DEFAULT 0
);
INSERT INTO "invitations" VALUES('b6581e6d65f23afd0487e7b44f235ed6893bb3e7156155d18a0d2a201fcef653',1,1795570200,1);
INSERT INTO "invitations" VALUES('da62ce3017ac112d0b825a13cc42d5ac96569dda2c8799cdac00a399070ebcb8',2,1795570200,1);
CREATE TABLE sessions (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    begun INTEGER NOT NULL,
    last_seen INTEGER NOT NULL
);
INSERT INTO "sessions" VALUES('30a5ac273c2f11e79f830ef45ed595489d4b8e92ba19a2dd8f9b4cabe55cf9e5',1,1795311000,1795311000);
INSERT INTO "sessions" VALUES('d71f574954a8618950f86f8f901005a3c40fdd3aa3f4af154677e88350d5d37d',2,1795311000,1795311000);
CREATE INDEX events_by_account ON events (account);
COMMIT;
PRAGMA user_version = 1;
PRAGMA application_id = 0;
