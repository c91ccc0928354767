import { QUARTER_MS, YEAR_MS } from '#domain';
import { playYear, type Session, scriptedOperator } from '#session';
import type { RunningLab } from '../../../test/released/fixture-types.ts';
import { DeskClient } from '../../../test/support/class/desk-client.ts';
import { settle } from './recording.ts';

async function operate(url: string, token: string, untilMs: number): Promise<Session> {
  const client = await DeskClient.open(url, token);
  await settle();
  playYear(client.desk.session, scriptedOperator, untilMs);
  client.sync();
  await settle();
  client.close();
  return client.desk.session;
}

export async function recordFinishedYear(url: string, token: string): Promise<void> {
  await operate(url, token, YEAR_MS);
}

export async function recordRunningYear(url: string, token: string): Promise<RunningLab> {
  const session = await operate(url, token, 0.75 * QUARTER_MS);
  const played = session.log().length;
  playYear(session, scriptedOperator, 1.25 * QUARTER_MS);
  return { token, remaining: { entries: session.log().slice(played), endMs: session.frame().world.now } };
}
