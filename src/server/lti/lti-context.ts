import type { CompiledLevel } from '#levels';
import type { ServerServices } from '../services.ts';
import type { LtiStore } from './lti-store.ts';
import type { PlatformRegistry } from './platform-registry.ts';
import type { LtiSettings } from './platforms.ts';

/** The components that the parts of the LTI tool share. */
export interface LtiContext {
  readonly services: ServerServices;
  readonly settings: LtiSettings;
  readonly lti: LtiStore;
  readonly platforms: PlatformRegistry;
  /** The secret from which login states, tickets and seat tokens are derived. */
  readonly secret: string;
  /** Loads the level that a link specifies. Returns null if the ID is unknown. */
  readonly loadLevel: (id: string) => CompiledLevel | null;
  /** Reports a problem to the server administrator. */
  readonly warn: (text: string) => void;
}
