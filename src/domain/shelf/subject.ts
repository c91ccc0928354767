import type { Subject } from '../core/subject.ts';
import { fitCard } from './commands/fit-card.ts';
import { placeDevice } from './commands/place-device.ts';
import { removeCard } from './commands/remove-card.ts';
import { removeDevice } from './commands/remove-device.ts';

/** The installation and removal of devices and cards. */
export const shelfSubject = {
  commands: {
    placeDevice,
    removeDevice,
    fitCard,
    removeCard,
  },
} satisfies Subject;
