---- MODULE CSV ----
CSVWrite(format, values, path) == UNSUPPORTED
CSVWriteRecord(r, separator, header, path) == UNSUPPORTED
CSVRead(fields, separator, path) == UNSUPPORTED
CSVRecords(path) == UNSUPPORTED
====
