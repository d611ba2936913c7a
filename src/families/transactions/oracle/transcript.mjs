// @ts-check
// Runs the schedules on a real PostgreSQL, and writes what each statement returned to the given file.
// The server keeps its data in the current folder, and listens only on a Unix socket there.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { KEYS, NAMED, randomSchedule } from './schedules.mjs';

/** @import { Schedule, Step } from './schedules.mjs' */

const RANDOM_SCHEDULES = 200;
const NOBODY = 65_534;
const data = resolve('data');
// PostgreSQL refuses to run as root.
const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {};

/** One connection. Statements queue up behind one that is blocked. */
class Session {
  /** @type {((result: { rows: string[], state: string }) => void)[]} */
  waiting = [];
  psql = spawn('psql', ['-XAtq', '-h', data, '-U', 'postgres'], { stdio: ['pipe', 'pipe', 'ignore'] });

  constructor() {
    /** @type {string[]} */
    let rows = [];
    createInterface(this.psql.stdout).on('line', (line) => {
      if (!line.startsWith('state ')) return void rows.push(line);
      this.waiting.shift()?.({ rows, state: line.slice('state '.length) });
      rows = [];
    });
  }

  /** @param {string} sql @returns {Promise<{ rows: string[], state: string }>} */
  run(sql) {
    this.psql.stdin.write(`${sql};\n\\echo state :SQLSTATE\n`);
    return new Promise((done) => this.waiting.push(done));
  }
}

/** @param {Step} step */
function sqlOf({ op, key, value }) {
  if (op === 'get') return `select value from test where key = '${key}'`;
  return op === 'put' ? `update test set value = ${value} where key = '${key}'` : op;
}

/**
 * Waits until each session is idle or waits for a lock.
 * @param {Session} admin @param {Session[]} sessions
 */
async function settle(admin, sessions) {
  const blocked = 'select count(*) from pg_stat_activity where cardinality(pg_blocking_pids(pid)) > 0';
  for (let polls = 0; polls < 10_000; polls++) {
    const { rows } = await admin.run(blocked);
    if (Number(rows[0]) === sessions.filter((session) => session.waiting.length).length) return;
  }
  throw new Error('A statement neither finished nor blocked.');
}

/** @param {Schedule} schedule @param {string} level @param {Session} admin @param {Session[]} sessions */
async function record({ name, steps }, level, admin, sessions) {
  await admin.run('update test set value = 100');
  const begun = new Set();
  const results = [];
  for (const step of steps) {
    const session = sessions[step.txn - 1];
    // PostgreSQL takes its snapshot at the first query, not at BEGIN, so this pins it to the transaction's first step.
    if (!begun.has(step.txn)) await Promise.all([session.run(`begin isolation level ${level}`), session.run('select 1')]);
    begun.add(step.txn);
    const result = session.run(sqlOf(step));
    await settle(admin, sessions);
    const blocked = session.waiting.length > 0 || undefined;
    results.push(result.then(({ rows, state }) => ({ ...step, blocked, read: rows.length ? Number(rows[0]) : undefined, error: state === '00000' ? undefined : state })));
  }
  const recorded = await Promise.all(results);
  const { rows } = await admin.run('select value from test order by key');
  return { name, level, steps: recorded, final: rows.map(Number) };
}

mkdirSync(data);
if (user.uid) {
  chmodSync('.', 0o755);
  chownSync(data, NOBODY, NOBODY);
}
execFileSync('initdb', ['--no-sync', '--no-locale', '-A', 'trust', '-U', 'postgres', data], user);
const settings = ['-k', data, '-c', 'listen_addresses=', '-c', 'fsync=off', '-c', 'jit=off'];
const server = spawn('postgres', ['-D', data, ...settings], { ...user, stdio: ['ignore', 'ignore', 'pipe'], timeout: 120_000 });
try {
  const log = createInterface(server.stderr);
  await new Promise((ready, fail) => {
    log.on('line', (line) => line.includes('ready to accept connections') && ready(undefined));
    server.on('exit', () => fail(new Error('PostgreSQL did not start.')));
  });
  const [admin, ...sessions] = [0, 1, 2, 3].map(() => new Session());
  await admin.run('create table test (key text primary key, value bigint)');
  await admin.run(`insert into test values ${KEYS.map((key) => `('${key}', 100)`).join(', ')}`);
  /** @type {object[]} */
  const lines = [{ version: (await admin.run('show server_version')).rows[0] }];
  for (const level of ['repeatable read', 'serializable']) {
    for (const schedule of NAMED) lines.push(await record(schedule, level, admin, sessions));
  }
  for (let count = 0; count < RANDOM_SCHEDULES; count++) lines.push(await record(randomSchedule(), 'repeatable read', admin, sessions));
  writeFileSync(process.argv[2], lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  for (const session of [admin, ...sessions]) session.psql.stdin.end();
} finally {
  server.kill('SIGINT');
  await once(server, 'exit');
}
