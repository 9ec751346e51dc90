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
INSERT INTO "accounts" VALUES(1,'clerk','clerk','clerk','["dong/xi"]','active','','$argon2id$v=19$m=8,t=1,p=1$NrtUZ3o8DhPdqu4jN0iebA$aL8Qff48UUN/mfLZENKIE45fAwUKkB7gtnGlt2Hmx94','',0);
INSERT INTO "accounts" VALUES(2,'supervisor','supervisor','supervisor','["dong/xi"]','active','account-dong-xi-46a9','$argon2id$v=19$m=8,t=1,p=1$WuxcfQcJO1cNeU1/s2Dcfw$F0Omc4TY364f//AyVib6SVjLePVffdkRQ3jGFVA1Fko','',0);
INSERT INTO "accounts" VALUES(3,'auditor','auditor','auditor','["dong"]','active','','$argon2id$v=19$m=8,t=1,p=1$tg7FiuOOk5kzTAi5w47NCA$5tsr1EkEjjy6jqy86ahsdagAGfNGfiSV1s1zidh7sZo','',0);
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
INSERT INTO "events" VALUES(1795311000,'invited',3,NULL);
INSERT INTO "events" VALUES(1795311000,'accepted',3,NULL);
INSERT INTO "events" VALUES(1795311000,'signed-in',3,NULL);
CREATE TABLE invitations (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    expires INTEGER NOT NULL,
    is_used INTEGER NOT NULL DEFAULT 0
);
INSERT INTO "invitations" VALUES('9eec4550c6d28011d957edf8e02a47c917e9c4e64105f4bd46d328a0afae319a',1,1795570200,1);
INSERT INTO "invitations" VALUES('cfeb0c9868d8be1a49b378f25a9e54d020bbe32f94ff1cf2d0827276d9129ad1',2,1795570200,1);
INSERT INTO "invitations" VALUES('02179f0651939b6428619747387ddc4950913c2efb78fe0ee5ee779e284b3b8b',3,1795570200,1);
CREATE TABLE sessions (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    begun INTEGER NOT NULL,
    last_seen INTEGER NOT NULL
);
INSERT INTO "sessions" VALUES('4ee160eb0732c1ffb687ecf61a0c10f9c028139a4ca247284007569ec3423711',1,1795311000,1795311000);
INSERT INTO "sessions" VALUES('7d71d3c6b5808c91da1f6bf1c9f28b2e53c3c6bf8f357c62fa6fbd8439a615ac',2,1795311000,1795311000);
INSERT INTO "sessions" VALUES('6616e2852f0e539b4f6fbaafb838b5839619b933313a94b50bee1013b534475a',3,1795311000,1795311000);
CREATE TABLE submissions (name TEXT NOT NULL, account INTEGER NOT NULL REFERENCES accounts);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-af81ed9',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-af81ed9',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-af81ed9',2);
CREATE INDEX events_by_account ON events (account);
CREATE INDEX submissions_by_name ON submissions (name);
COMMIT;
PRAGMA user_version = 1;
PRAGMA application_id = 0;
