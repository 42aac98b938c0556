-- A dump that was cut off before its COMMIT: nothing of it stays.
-- error: INSERT INTO u
SELECT 1;
