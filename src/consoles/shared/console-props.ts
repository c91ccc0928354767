import type { World } from '#domain';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';

/** The props that the desktop passes to every console. */
export interface ConsoleProps {
  readonly session: Session;
  /** The name of the server that the console runs on. */
  readonly node: string;
  /** The simulation state from the latest frame. */
  readonly world: World;
  /** Opens another console on the same desktop, or brings it to the front. */
  readonly openConsole: (id: ConsoleId) => void;
}
