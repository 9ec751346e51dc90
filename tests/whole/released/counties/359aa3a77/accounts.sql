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
INSERT INTO "accounts" VALUES(1,'clerk','clerk','clerk','["dong/xi"]','active','','$argon2id$v=19$m=8,t=1,p=1$k4fj27B8lrjDBn48jQRz+A$3XYqrJIH71fJ7xvgiuQxwwSs8Nm02vNJ8cn4aeeByMc','',0);
INSERT INTO "accounts" VALUES(2,'supervisor','supervisor','supervisor','["dong/xi"]','active','account-dong-xi-41dc','$argon2id$v=19$m=8,t=1,p=1$ewElnAqjGAIW28ks3ZxFVw$h6WxuinK3cCLyg5ybHjwNtA3KrO+OjRZhl30ktibLAA','',0);
INSERT INTO "accounts" VALUES(3,'auditor','auditor','auditor','["dong"]','active','','$argon2id$v=19$m=8,t=1,p=1$SpC04/IrCiMZnTgTQAeVJw$FpBoGzxeaPZBq0Cyq+0NbbIURDfG+tvC98cq5YnpuPA','',0);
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
INSERT INTO "events" VALUES(1795311000,'signed-in',1,NULL);
CREATE TABLE invitations (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    expires INTEGER NOT NULL,
    is_used INTEGER NOT NULL DEFAULT 0
);
INSERT INTO "invitations" VALUES('ba83b017c421dcf5c1bb58276603b103e9cf184063315834c2b23f6347712184',1,1795570200,1);
INSERT INTO "invitations" VALUES('02d0142a0de41e7180a048c60aced61de9aad12c49015aeeaf50a3836abf13c1',2,1795570200,1);
INSERT INTO "invitations" VALUES('8c65ab1a6c57625661d93770c1414af90c122d09bd1cd8feb134c11285dc3c58',3,1795570200,1);
CREATE TABLE nil_months (village TEXT, month TEXT, PRIMARY KEY (village, month));
CREATE TABLE sessions (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    begun INTEGER NOT NULL,
    last_seen INTEGER NOT NULL
);
INSERT INTO "sessions" VALUES('b0977edaf9e6e510b95d44418339fa15d4dcd22ff310384d9fe899303cf65605',1,1795311000,1795311000);
INSERT INTO "sessions" VALUES('da3887842c30ca9ecde9d259cbc9f4dc50d51dc2206318a7297727c2fa187fda',2,1795311000,1795311000);
INSERT INTO "sessions" VALUES('81fe3c68148946314d4be5a9567345a5e609c23fac26b084db4f0fe0dc32442b',3,1795311000,1795311000);
INSERT INTO "sessions" VALUES('9ca4d462379c04f965d556d3f59c380e3930c37dc599ef3fe0102ad392e9e3c9',1,1795311000,1795311000);
CREATE TABLE submissions (name TEXT NOT NULL, account INTEGER NOT NULL REFERENCES accounts);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-1ba6224',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-1ba6224',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-1ba6224',2);
INSERT INTO "submissions" VALUES('desk/posting-2026-11-22-2db9775',1);
CREATE TABLE waiting_statements (
    number INTEGER PRIMARY KEY AUTOINCREMENT, village TEXT NOT NULL, content BLOB NOT NULL
);
CREATE INDEX events_by_account ON events (account);
CREATE INDEX submissions_by_name ON submissions (name);
DELETE FROM "sqlite_sequence";
COMMIT;
PRAGMA user_version = 1;
PRAGMA application_id = 0;
