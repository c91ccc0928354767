import type { DomainEvent, DomainEventType } from '#domain';
import type { Alarm } from './ambience.ts';
import type { CueName } from './sprite-ranges.ts';

/** The sound and caption for an event. */
export interface SoundCue {
  readonly sound: CueName;
  /** The caption's key in the `audio` translation namespace. */
  readonly captionKey: CaptionKey;
}

/** A caption key in the `audio` translation namespace. */
export type CaptionKey = `caption.${CaptionName}`;

type CaptionName =
  | 'plug'
  | 'unplug'
  | 'powerOn'
  | 'powerOff'
  | 'alarm'
  | 'pager'
  | 'phone'
  | 'refused'
  | 'goal'
  | 'won'
  | 'restored'
  | 'connected'
  | 'regroup'
  | 'quorumWon'
  | 'quorumDefended'
  | 'groupMoves'
  | 'converged'
  | 'latch'
  | 'unlatch'
  | 'breaker'
  | 'fans'
  | Alarm;

type CueTable = { readonly [T in DomainEventType]?: SoundCue };

/**
 * Maps events to sounds that a person in the room would hear: equipment, the pager and the telephone.
 * Injecting a fault is silent, because the trainee's task is to detect it.
 */
const CUES: CueTable = {
  'cable.connected': { sound: 'plug', captionKey: 'caption.plug' },
  'cable.disconnected': { sound: 'unplug', captionKey: 'caption.unplug' },
  'part.installed': { sound: 'latch', captionKey: 'caption.latch' },
  'part.removed': { sound: 'unlatch', captionKey: 'caption.unlatch' },
  'breaker.tripped': { sound: 'breaker', captionKey: 'caption.breaker' },
  'breaker.reset': { sound: 'breaker', captionKey: 'caption.breaker' },
  'device.poweredOn': { sound: 'powerOn', captionKey: 'caption.powerOn' },
  'device.poweredOff': { sound: 'powerOff', captionKey: 'caption.powerOff' },
  'computer.died': { sound: 'powerOff', captionKey: 'caption.powerOff' },
  'node.removed': { sound: 'pager', captionKey: 'caption.pager' },
  'resource.failed': { sound: 'pager', captionKey: 'caption.pager' },
  'quorum.lost': { sound: 'alarm', captionKey: 'caption.alarm' },
  'group.failed': { sound: 'alarm', captionKey: 'caption.alarm' },
  'users.lost': { sound: 'phone', captionKey: 'caption.phone' },
  'users.restored': { sound: 'ding', captionKey: 'caption.restored' },
  'users.connected': { sound: 'ding', captionKey: 'caption.connected' },
  'command.refused': { sound: 'key', captionKey: 'caption.refused' },
  'objective.met': { sound: 'ding', captionKey: 'caption.goal' },
};

const GROUP_MOVE_CUE: SoundCue = { sound: 'failover', captionKey: 'caption.groupMoves' };

/** The cues that accompany the cluster view in levels that show the cluster's internals. */
const CLUSTER_VIEW_CUES: CueTable = {
  'quorum.acquired': { sound: 'ding', captionKey: 'caption.quorumWon' },
  'quorum.defended': { sound: 'defense', captionKey: 'caption.quorumDefended' },
  'group.failingOver': GROUP_MOVE_CUE,
  'group.failingBack': GROUP_MOVE_CUE,
  'group.moving': GROUP_MOVE_CUE,
  'nlb.converged': { sound: 'ding', captionKey: 'caption.converged' },
};

const REGROUP_CUE: SoundCue = { sound: 'key', captionKey: 'caption.regroup' };
const LEVEL_COMPLETE_CUE: SoundCue = { sound: 'success', captionKey: 'caption.won' };

/** Returns the cue for an event, or undefined if the event is silent. */
export function findSoundCue(event: DomainEvent, showsInternals = false): SoundCue | undefined {
  if (event.type === 'level.ended') return event.data.outcome === 'won' ? LEVEL_COMPLETE_CUE : undefined;
  // A cable has no latch, and its connectors have cues of their own.
  if (event.type.startsWith('part.') && event.subject.endsWith('/cable')) return undefined;
  if (!showsInternals) return CUES[event.type];
  if (event.type === 'regroup.stage') return event.data.stage === 'activate' ? REGROUP_CUE : undefined;
  if (event.type === 'nlb.converged' && event.data.hosts === 0) return undefined;
  return CUES[event.type] ?? CLUSTER_VIEW_CUES[event.type];
}
