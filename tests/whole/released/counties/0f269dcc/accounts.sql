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
INSERT INTO "accounts" VALUES(1,'clerk','clerk','clerk','["dong/xi"]','active','','$argon2id$v=19$m=8,t=1,p=1$55gerOUzG+g9pZYlBoOUzg$vwyBdPxznSAzS3Uk0pkvlxaJkrNb5HjmTcoOV/a6/g4','',0);
INSERT INTO "accounts" VALUES(2,'supervisor','supervisor','supervisor','["dong/xi"]','active','account-dong-xi-c1bb','$argon2id$v=19$m=8,t=1,p=1$NirxqDPs1S+3/G6vXTiSMw$lf+5u32G4hT/Ki+FZpvhwq749yjSPt02vv5VTCo9E8g','',0);
INSERT INTO "accounts" VALUES(3,'auditor','auditor','auditor','["dong"]','active','','$argon2id$v=19$m=8,t=1,p=1$iJz7f89/WmCJJsTqb3IK1g$d+9VvhaKsRAukFGKpwszM00PXxwKS1c7csQSdwNaY3s','',0);
INSERT INTO "accounts" VALUES(4,'administrator','administrator','administrator','["."]','active','','$argon2id$v=19$m=8,t=1,p=1$KQx6DMErDUUtuIC0esTJwQ$PJCrVNCtMWSlk88ntqkPjQtgqJ3xfmh8kUEe2ysEL6g','WYFDUZ2GEOGDOBDDLLEIHDEOGHGPWFAB',59843700);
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
INSERT INTO "events" VALUES(1795311000,'invited',4,NULL);
INSERT INTO "events" VALUES(1795311000,'accepted',4,NULL);
INSERT INTO "events" VALUES(1795311000,'signed-in',4,NULL);
INSERT INTO "events" VALUES(1795311000,'signed-in',1,NULL);
CREATE TABLE invitations (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    expires INTEGER NOT NULL,
    is_used INTEGER NOT NULL DEFAULT 0
);
INSERT INTO "invitations" VALUES('c8c8e130f36703524669fa82b8daaa219617c60c77a6230bd5b6953e92003dcc',1,1795570200,1);
INSERT INTO "invitations" VALUES('195b71fe7cf508768af46dd748d0e3c08f84171fc7ef15d052535eb3fe05d6ee',2,1795570200,1);
INSERT INTO "invitations" VALUES('3572b9b5ea7510f6a2035117abfbe162f22166b9186329b3cee8ab6ae9d55d7c',3,1795570200,1);
INSERT INTO "invitations" VALUES('775872b81b94b4fdfa1300efe05e23d596bbe7c6c2b4edbb379ab171d9f8b0e7',4,1795570200,1);
CREATE TABLE sessions (
    digest TEXT PRIMARY KEY,
    account INTEGER NOT NULL REFERENCES accounts,
    begun INTEGER NOT NULL,
    last_seen INTEGER NOT NULL
);
INSERT INTO "sessions" VALUES('83ec324d00c6744ba336b05fe066937d26031f921d29aa8a99a5a88db8c62486',1,1795311000,1795311000);
INSERT INTO "sessions" VALUES('b831838006e8c8aa78c548654734f4169386307bed5f1b1194c08133888d9438',2,1795311000,1795311000);
INSERT INTO "sessions" VALUES('9cac795ba7b0f645d7023d3600d6502ed9d8f881468934f9abc6a14a85ad304a',3,1795311000,1795311000);
INSERT INTO "sessions" VALUES('a2851c5d9f63e468e1536df114c6eb95558e0ea872f879f36695ed63534eef18',4,1795311000,1795311000);
INSERT INTO "sessions" VALUES('dbc1df07d1dee074c7c509b7beb8b6a7243d44608c6527be2861fe3571d49f15',1,1795311000,1795311000);
CREATE TABLE submissions (name TEXT NOT NULL, account INTEGER NOT NULL REFERENCES accounts);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-9844e24',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-9844e24',1);
INSERT INTO "submissions" VALUES('desk/xi-finance-2026-11-22-9844e24',2);
INSERT INTO "submissions" VALUES('desk/posting-2026-11-22-9d48f90',1);
CREATE INDEX events_by_account ON events (account);
CREATE INDEX submissions_by_name ON submissions (name);
COMMIT;
PRAGMA user_version = 1;
PRAGMA application_id = 0;
