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
INSERT INTO "accounts" VALUES(1,'clerk','clerk','clerk','["dong/xi"]','active','','$argon2id$v=19$m=8,t=1,p=1$IlToxa33bUIokZDUWozmcg$CSdRhvWUU7nnJEo9J/uFIwdzmwrNbsXWwPQotEJxwGc','',0);
INSERT INTO "accounts" VALUES(2,'supervisor','supervisor','supervisor','["dong/xi"]','active','account-dong-xi-1bca','$argon2id$v=19$m=8,t=1,p=1$UA6WMTMM278Tii2eBoMlVg$PjNf8u1Yb7Ilg8tmFT9I7uaUn02eD4gCe+Fe3sQhQtA','',0);
INSERT INTO "accounts" VALUES(3,'auditor','auditor','auditor','["dong"]','active','','$argon2id$v=19$m=8,t=1,p=1$KcuGS7K0qiBDvgBotr1N4g$83wbzP1Ahzw2ANS0hXkbX6yjYtLJLaZYMCxBOG2B1p0','',0);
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
INSERT INTO "invitations" VALUES('c916e1755106900eaf91bd008069c88d40f1b4e4d8d960d931d495c47d5ff4fe',1,1795570200,1);
INSERT INTO "invitations" VALUES('49207cabba3824ca235d13f30d98dbfd929f2e8645df218d9e009a066489ea39',2,1795570200,1);
INSERT INTO "invitations" VALUES('51dcb4a197b09added932c51967abb9a84678fb1d347cd7a9eaecef678e31189',3,1795570200,1);
CREATE TABLE nil_months (village TEXT, month TEXT, PRIMARY KEY (village, month));
CREATE TABLE sessions (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    begun INTEGER NOT NULL,
    last_seen INTEGER NOT NULL
);
INSERT INTO "sessions" VALUES('5f5ad03050598fd7a99c4e15db3b0a4bae8a31cbf6b7a4a00cfe97d5e795ddc3',1,1795311000,1795311000);
INSERT INTO "sessions" VALUES('213f00930deebbd513f736f91defe781a63d12ec995e54c3edf6edadef175a86',2,1795311000,1795311000);
INSERT INTO "sessions" VALUES('03fc3c890ab7cc5968bc64726762d8caedd4272a46aebbb9fa15193808d758bf',3,1795311000,1795311000);
INSERT INTO "sessions" VALUES('0e7a64a1b280043d0d1406942054558d3f4dd04c7b2c9037f04b343c95833c34',1,1795311000,1795311000);
CREATE TABLE submissions (name TEXT NOT NULL, account INTEGER NOT NULL REFERENCES accounts);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-eaceccf',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-eaceccf',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-eaceccf',2);
INSERT INTO "submissions" VALUES('desk/posting-2026-11-22-3538369',1);
CREATE TABLE waiting_statements (
    number INTEGER PRIMARY KEY AUTOINCREMENT, village TEXT NOT NULL, content BLOB NOT NULL
);
CREATE INDEX events_by_account ON events (account);
CREATE INDEX submissions_by_name ON submissions (name);
DELETE FROM "sqlite_sequence";
COMMIT;
PRAGMA user_version = 1;
PRAGMA application_id = 0;
