import { LtiClient } from './lti-client.ts';
import { getRegistrationId, type Platform } from './platforms.ts';
import type { RegistrationStore } from './registration-store.ts';
import type { ToolKey } from './tool-key.ts';

/** The platforms that can launch activities: those in `lti.json` and those that registered dynamically. */
export class PlatformRegistry {
  private readonly configured: readonly Platform[];
  private readonly registrations: RegistrationStore;
  private readonly key: ToolKey;
  /** Clients by their settings. They are reused because they cache keys and access tokens. */
  private cache = new Map<string, LtiClient>();

  constructor(configured: readonly Platform[], registrations: RegistrationStore, key: ToolKey) {
    this.configured = configured;
    this.registrations = registrations;
    this.key = key;
  }

  /**
   * Reads the database on every call, because other processes add and remove registrations. An entry in
   * `lti.json` overrides the dynamic registration with the same issuer and client ID.
   */
  async clients(): Promise<readonly LtiClient[]> {
    const overridden = new Set(this.configured.map(getRegistrationId));
    const stored = (await this.registrations.list())
      .map(({ platform }) => platform)
      .filter((platform) => !overridden.has(getRegistrationId(platform)));
    this.cache = new Map(
      [...this.configured, ...stored].map((platform) => {
        const settings = JSON.stringify(platform);
        return [settings, this.cache.get(settings) ?? new LtiClient(platform, this.key)];
      }),
    );
    return [...this.cache.values()];
  }
}
