CREATE TABLE prices (product text PRIMARY KEY, cents int NOT NULL, version int NOT NULL);
