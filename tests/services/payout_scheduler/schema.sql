CREATE TABLE claims (id int PRIMARY KEY, cents int NOT NULL, paid boolean NOT NULL DEFAULT false);
CREATE TABLE payouts (claim int NOT NULL, cents int NOT NULL);
