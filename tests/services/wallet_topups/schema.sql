CREATE TABLE wallets (owner text PRIMARY KEY, cents bigint NOT NULL);
CREATE TABLE positions (part int PRIMARY KEY, next bigint NOT NULL);
INSERT INTO positions VALUES (0, 0), (1, 0);
