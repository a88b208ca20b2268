CREATE TABLE debits (id int PRIMARY KEY, amount int NOT NULL);
CREATE TABLE credits (id int PRIMARY KEY, amount int NOT NULL);
