CREATE TABLE audit (id int PRIMARY KEY, action text NOT NULL);
