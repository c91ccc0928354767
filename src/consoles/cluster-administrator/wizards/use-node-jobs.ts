import { useEffect, useEffectEvent, useRef } from 'react';
import type { Command, JobId, World } from '#domain';
import type { Session } from '#session';
import { useRetainedState } from '#ui';
import { getRejectionMessage } from '../../shared/reason-text.ts';
import { findLatestJobId, getJobProgress } from '../model/job-progress.ts';
import type { NodeProgress } from './progress-page.tsx';

interface StartedJob {
  readonly node: string;
  readonly jobId: JobId | null;
  readonly problem: string | null;
}

/** The progress of jobs that run on several computers in sequence. */
export interface NodeJobsProgress {
  readonly parts: readonly NodeProgress[];
  readonly isOver: boolean;
  readonly hasFailed: boolean;
}

/** Runs an `addNode` job for each computer in turn while `isActive` is true, and returns the progress. */
export function useAddNodeJobs(
  session: Session,
  world: World,
  isActive: boolean,
  nodes: readonly string[],
  commandFor: (node: string) => Command,
): NodeJobsProgress {
  const [started, setStarted] = useRetainedState<readonly StartedJob[]>('nodeJobs.started', []);
  // React can run an effect twice, so count the submitted commands to avoid duplicates.
  const sent = useRef(0);
  const parts = nodes.map((node): NodeProgress => {
    const entry = started.find((each) => each.node === node);
    return { node, progress: getJobProgress(world, entry?.jobId ?? null), problem: entry?.problem ?? null };
  });
  const current = parts[started.length - 1];
  const isIdle = started.length === 0 || current === undefined || isNodeFinished(current);
  const next = nodes[started.length];
  const getCommand = useEffectEvent(commandFor);
  useEffect(() => {
    if (!isActive || !isIdle || next === undefined || sent.current > started.length) return;
    sent.current = started.length + 1;
    const result = session.submit(getCommand(next));
    const jobId = result.ok ? findLatestJobId(session.frame().world, 'addNode', next) : null;
    const problem = result.ok ? null : getRejectionMessage(result);
    setStarted((before) => [...before, { node: next, jobId, problem }]);
  }, [isActive, isIdle, next, started.length, session, setStarted]);
  const isOver = started.length === nodes.length && parts.every(isNodeFinished);
  const hasFailed = parts.some((part) => part.problem !== null || part.progress?.state === 'failed');
  return { parts, isOver, hasFailed };
}

function isNodeFinished(part: NodeProgress): boolean {
  return part.problem !== null || (part.progress !== null && part.progress.state !== 'running');
}
