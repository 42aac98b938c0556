-- A dump that PowerShell's > wrote in UTF-16: an error that says so, and nothing of it runs.
-- error: UTF-8
SELECT 1;
