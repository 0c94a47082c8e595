// For readers.py. Each input line is JSON: {lines: [engine, table, node, user]} returns what the console prints, {sql} runs a statement in ClickHouse.
const { readFileSync } = require('node:fs');
const { createInterface } = require('node:readline');
const { Session } = require('chdb');

async function main() {
  const source = readFileSync('src/main/resources/console/pages/table-engines.js');
  const { linesFor } = await import(`data:text/javascript;base64,${source.toString('base64')}`);
  const session = new Session();
  for await (const line of createInterface({ input: process.stdin })) {
    const { lines, sql } = JSON.parse(line);
    try {
      console.log(JSON.stringify({ text: lines ? linesFor(...lines) : session.query(sql, 'JSONCompactEachRow') }));
    } catch (error) {
      console.log(JSON.stringify({ error: error.message }));
    }
  }
  session.cleanup();
}

main();
