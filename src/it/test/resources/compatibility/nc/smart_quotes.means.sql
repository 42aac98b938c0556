-- Quotes that a word processor made beautiful: errors, and nothing is deleted.
-- error: near "a": syntax error
-- error: near "quotes”": syntax error
CREATE TABLE u(a);
INSERT INTO u VALUES('real quotes');
