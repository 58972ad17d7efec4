// Runs anew for every test file, also where files share a process and their modules.
import * as fc from 'fast-check';
import { afterAll, afterEach, vi } from 'vitest';
import { closeOpened } from '../opened.ts';
import { explainTimeout } from './open-requests.ts';
import { expectNoRefusalInFile, expectNoRefusalInTest } from './refused-hosts.ts';
import './without-marks.ts';

// A run tries the same cases each time, so that a change alone decides whether it passes.
fc.configureGlobal({ seed: Number(process.env['INFRA_TEST_SEED'] ?? 1) });

afterEach(explainTimeout);
afterEach(expectNoRefusalInTest);
// These run in reverse order, so this one also covers a file's own hooks.
afterAll(expectNoRefusalInFile);
afterAll(closeOpened);
afterAll(() => void vi.useRealTimers());
