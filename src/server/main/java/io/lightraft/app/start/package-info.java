/**
 * The steps before a node starts: parsing the command line, identifying the machine, checking directories and ports.
 */
@NullMarked
package io.lightraft.app.start;

import org.jspecify.annotations.NullMarked;
