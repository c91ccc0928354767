import type { DeviceId } from '../core/ids.ts';
import type { Subject } from '../core/subject.ts';
import { depleteBattery, settleBatteries } from './batteries.ts';
import { connectCable } from './commands/connect-cable.ts';
import { disconnectCable } from './commands/disconnect-cable.ts';
import { holdPowerButton } from './commands/hold-power-button.ts';
import { mirrorArray } from './commands/mirror-array.ts';
import { setScsiId } from './commands/set-scsi-id.ts';
import { setTermination } from './commands/set-termination.ts';
import { setZones } from './commands/set-zones.ts';
import { finishLoopInitialization } from './loop-initialization.ts';
import { settleMirrors } from './mirrors.ts';

/** Devices, cables and storage networks. */
export const hardwareSubject = {
  commands: {
    connectCable,
    disconnectCable,
    setScsiId,
    setTermination,
    setZones,
    mirrorArray,
    holdPowerButton,
  },
  handlers: {
    loops: (tx, event) => finishLoopInitialization(tx, event.device as DeviceId),
    batteries: (tx, event) => depleteBattery(tx, event.device as DeviceId),
  },
  settle: [settleBatteries, settleMirrors],
} satisfies Subject;
