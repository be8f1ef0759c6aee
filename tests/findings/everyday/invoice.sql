CREATE TABLE counter AS SELECT 0 AS last;
CREATE TABLE invoices (id text PRIMARY KEY, number int);
