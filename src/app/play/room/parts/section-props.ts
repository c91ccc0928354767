import type { Command, Device, World } from '#domain';
import type { Session } from '#session';

/** The props of each section of the device dialog. `onSet` submits a command and displays its result. */
export interface DeviceSectionProps {
  readonly world: World;
  readonly device: Device;
  readonly session: Session;
  readonly onSet: (command: Command) => void;
}
