CREATE TABLE clicks (id int PRIMARY KEY);
