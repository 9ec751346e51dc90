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
INSERT INTO "accounts" VALUES(1,'clerk','clerk','clerk','["dong/xi"]','active','','$argon2id$v=19$m=8,t=1,p=1$LYfyj1XuJxjoyU9LtXxbwQ$cclK8/USVVDOk5IwUPgVNm1dTnwaxWwbEdc8aoJg4vc','',0);
INSERT INTO "accounts" VALUES(2,'supervisor','supervisor','supervisor','["dong/xi"]','active','account-dong-xi-a73e','$argon2id$v=19$m=8,t=1,p=1$3j8qnITAtByzOCFeCZCZFw$zxp/xA2JW+OlKAvU5rinSNw+oo18Bt//MbaI6i2DlUA','',0);
INSERT INTO "accounts" VALUES(3,'auditor','auditor','auditor','["dong"]','active','','$argon2id$v=19$m=8,t=1,p=1$+nd4eKxiBoK8424swPDgxg$D2ouztphL8RKwXL0ON4rOV1xTmAROeO49TDoTC5uyG4','',0);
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
INSERT INTO "invitations" VALUES('35e2cb6f1783afc65658e0f599d155dbce18f8d4304dc1ff557cff997170c1e4',1,1795570200,1);
INSERT INTO "invitations" VALUES('f33082b96938a5e485680124f76a4d76e2dc8d8e7920bc77615aa6b5542cb1da',2,1795570200,1);
INSERT INTO "invitations" VALUES('0b0912f2340636cf8ce3a524eb32af4e2c183b88271859cec43321b04323521c',3,1795570200,1);
CREATE TABLE nil_months (village TEXT, month TEXT, PRIMARY KEY (village, month));
CREATE TABLE sessions (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    begun INTEGER NOT NULL,
    last_seen INTEGER NOT NULL
);
INSERT INTO "sessions" VALUES('0520512f27093b522fb579891f87781406a7a9a5e42c762b897349613aafa9d1',1,1795311000,1795311000);
INSERT INTO "sessions" VALUES('a27475b45ba4944d0d2a237923f57a705d14bf82d33517a8f087470d48bb7bc6',2,1795311000,1795311000);
INSERT INTO "sessions" VALUES('ec7eedd36b62e7ea3fd92a501e4cd4ed2eab1ae614a129ca516ed105350f1da5',3,1795311000,1795311000);
INSERT INTO "sessions" VALUES('8b731fb3de96e1c1d7473bb251e87f218d380b33c110c09058b7207d91cae997',1,1795311000,1795311000);
CREATE TABLE submissions (name TEXT NOT NULL, account INTEGER NOT NULL REFERENCES accounts);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-04e42a5',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-04e42a5',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-04e42a5',2);
INSERT INTO "submissions" VALUES('desk/posting-2026-11-22-fee8c1f',1);
CREATE TABLE waiting_statements (
    number INTEGER PRIMARY KEY AUTOINCREMENT, village TEXT NOT NULL, content BLOB NOT NULL
);
CREATE INDEX events_by_account ON events (account);
CREATE INDEX submissions_by_name ON submissions (name);
DELETE FROM "sqlite_sequence";
COMMIT;
PRAGMA user_version = 1;
PRAGMA application_id = 0;
