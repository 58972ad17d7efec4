// Prints the slowest files of vitest's JSON reports, and then `N passed, N failed`. Exits with 1 if any failed.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';

const SLOWEST = 15;

const hasFailed = ({ status }) => status === 'failed';

/** A report that can't be read counts as a failure, and so does a file that fails outside its tests. */
function readReport(path) {
  try {
    const { testResults: files, numPassedTests, numFailedTests } = JSON.parse(readFileSync(path, 'utf8'));
    const broken = files.filter((file) => hasFailed(file) && !file.assertionResults.some(hasFailed));
    return { files, passed: numPassedTests, failed: numFailedTests + broken.length };
  } catch {
    return { files: [], passed: 0, failed: 1 };
  }
}

const secondsOf = ({ startTime, endTime }) => (endTime - startTime) / 1000;

const reports = process.argv.slice(2).map(readReport);
const files = reports.flatMap((report) => report.files).sort((one, other) => secondsOf(other) - secondsOf(one));
console.log('The slowest test files:');
for (const file of files.slice(0, SLOWEST))
  console.log(`${secondsOf(file).toFixed(0).padStart(5)} s  ${relative('.', file.name)}`);

const total = (key) => reports.reduce((sum, report) => sum + report[key], 0);
console.log(`\n${total('passed')} passed, ${total('failed')} failed`);
if (total('failed') > 0) process.exitCode = 1;
