package io.lightraft.common;

/** The size of the state's file before and after it was rewritten. */
public record FileSizes(long bytesBefore, long bytesAfter) {}
