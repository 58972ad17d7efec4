// `plan --record` and `plan --replay`.

import { failure } from '../../../core/diagnostics.ts';
import type { JsonObject } from '../../../core/values/value.ts';
import { stacksOfPlaybooks } from '../../../plan/declared/in-playbook.ts';
import { openPlaybook } from '../../playbooks/open.ts';
import { checkRecordable, readRecording, writeRecording } from '../../recording/file.ts';
import { snapshotLog } from '../../recording/log.ts';
import { Player } from '../../recording/player.ts';
import { Recorder } from '../../recording/recorder.ts';
import { type Call, keepingResult } from '../../run/call.ts';
import { type Planned, planAndStore, runPlaybook, withPlaybookRun } from '../../run/playbook-run.ts';
import { type ListedEnv, publicValuesOf } from '../../run/secret-variables.ts';
import { VERSION } from '../../version.ts';

export interface RecordedPlan extends Planned {
  /** Tells a person of the recording. Null if the plan read nothing, so that no file was written. */
  readonly recordingNote: string | null;
}

/** The recording is also written when the plan fails or crashes: those are the runs that people report. */
export async function recordPlan(call: Call, file: string): Promise<RecordedPlan> {
  const { host, flags, listener } = call;
  if (flags.replay !== null || flags.offline || flags.untrusted)
    throw failure(
      'USAGE',
      '--record needs a plan that reads the cloud: leave out --offline, --untrusted and --replay.',
    );
  await checkRecordable(host.cwd, file);
  const loaded = await openPlaybook(call);
  const tape = new Recorder();
  const save = async (): Promise<string | null> => {
    const { playbook, options, config } = loaded;
    const stacks = stacksOfPlaybooks([playbook], options);
    const recording = tape.recording({ steps: playbook.steps, stacks, env: publicValuesOf(config) });
    if (recording === null) return null;
    const recordedAt = new Date(host.now()).toISOString();
    await writeRecording(host.cwd, file, { infra: VERSION, recorded_at: recordedAt, ...recording });
    return `Wrote ${file}. It has no known secret, but it has names, members and settings: read it before you send it.`;
  };
  const saveAndRethrow = async (error: unknown): Promise<never> => {
    const note = await save();
    if (note !== null) listener.note(note);
    throw error;
  };
  return keepingResult((keep) =>
    withPlaybookRun({ ...call, tape }, loaded, async (run) => {
      const ports = { ...run.ports, onLogRead: tape.keepLog.bind(tape) };
      const planned = keep({ ...(await planAndStore({ ...run, ports }).catch(saveAndRethrow)), recordingNote: null });
      return keep({ ...planned, recordingNote: await save() });
    }),
  );
}

export async function replayPlan(call: Call, file: string): Promise<Planned> {
  if (call.flags.share) throw failure('USAGE', '--share: a replayed plan has no digest, so it is not stored.');
  const recording = await readRecording(call.host.cwd, file);
  const replaying = { ...call, standInLog: snapshotLog(file, recording.log) };
  const opened = await openPlaybook(replaying, call.playbooks, (own) => replayedVariables(call, recording.env, own));
  if (recording.infra !== VERSION) call.listener.note(`infra ${recording.infra} made ${file}, and this is ${VERSION}.`);
  // The steps are read as in a live plan, though nothing leaves the process.
  const loaded = { ...opened, options: { ...opened.options, offline: false } };
  const tape = new Player(recording.exchanges, loaded.playbook.steps);
  const replay = { file, recorded_at: recording.recorded_at, target: recording.target };
  return runPlaybook({ ...replaying, tape }, loaded, (run) =>
    planAndStore({ ...run, ports: { ...run.ports, replay } }),
  );
}

/** A recorded value is public. Any other variable has the caller's own value, or else a stand-in. */
function replayedVariables({ listener }: Call, recorded: JsonObject, { env: own, envListing }: ListedEnv): ListedEnv {
  const values = Object.entries(recorded).map(([name, value]) => [name, value ?? own[name] ?? null] as const);
  const lacking = values.filter(([, value]) => value === null).map(([name]) => `env.${name}`);
  if (lacking.length > 0) listener.note(`Not recorded, and replaced by a stand-in: ${lacking.join(', ')}.`);
  const publicNames = [...envListing.publicNames, ...Object.keys(recorded).filter((name) => recorded[name] !== null)];
  return {
    env: Object.fromEntries(values.map(([name, value]) => [name, value ?? `stand-in-for-${name}`])),
    envListing: { ...envListing, publicNames },
  };
}
