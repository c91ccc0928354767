import type { Namespace } from './resources.ts';

/**
 * A group of namespaces that load together: `shell` (title screen and course map), `room` (racks and top bar),
 * `panels` (side panels), `consoles` (server screens), `practice` (questions and exams), `class` (classes and
 * LMS), `editor` (level editor), `handbook`, `inspector`, `sandbox`, and `game` (everything else).
 */
export type TranslationChunkName =
  | 'practice'
  | 'shell'
  | 'room'
  | 'panels'
  | 'game'
  | 'consoles'
  | 'class'
  | 'editor'
  | 'handbook'
  | 'inspector'
  | 'sandbox';

export const chunkByNamespace = {
  common: 'shell',
  ui: 'shell',
  app: 'shell',
  audio: 'room',
  'cluster-view': 'room',
  coach: 'room',
  'case-coach': 'game',
  commands: 'room',
  debrief: 'game',
  editor: 'editor',
  events: 'game',
  incident: 'panels',
  'levels-schema': 'game',
  rack: 'room',
  reasons: 'game',
  room: 'room',
  values: 'room',
  class: 'class',
  courses: 'class',
  'exam-session': 'class',
  handout: 'class',
  lti: 'class',
  lesson: 'class',
  lms: 'class',
  practice: 'practice',
  exam: 'practice',
  study: 'practice',
  handbook: 'handbook',
  inspector: 'inspector',
  sandbox: 'sandbox',
  'cluster-log': 'consoles',
  'consoles-backup': 'consoles',
  'consoles-cluadmin': 'consoles',
  'consoles-exchange': 'consoles',
  'consoles-goexchange': 'consoles',
  'consoles-nlb': 'consoles',
  'consoles-esm': 'consoles',
  'consoles-prompt': 'consoles',
  'prompt-database': 'consoles',
  'prompt-network': 'consoles',
  'prompt-system': 'consoles',
  'consoles-services': 'consoles',
  'consoles-task-manager': 'consoles',
  'consoles-windows': 'consoles',
  'consoles-workstation': 'consoles',
  'event-reference': 'consoles',
  'windows-events': 'consoles',
} as const satisfies Readonly<Record<Namespace, TranslationChunkName>>;

/** The chunks that load along with a chunk. */
export const requiredChunks: Partial<Record<TranslationChunkName, readonly TranslationChunkName[]>> = {
  panels: ['room'],
  game: ['room', 'panels'],
  consoles: ['room', 'panels', 'game'],
  inspector: ['room', 'panels', 'game'],
};
