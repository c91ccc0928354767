import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { runClusterRoomCli } from '../../src/cli/run.ts';
import { InstructorClient } from '../support/class/instructor-client.ts';
import { LtiPlatform } from '../support/class/lti-platform.ts';
import { ServerProcess } from '../support/class/server-process.ts';
import { findFreePort } from '../support/free-port.ts';
import { TEST_TIMEOUT_MS } from '../support/timeouts.ts';
import { LMS_PORT, type ServerFixture } from './fixture-types.ts';
import { readFixture, readJsonFixture } from './fixtures.ts';

export interface UpgradeOptions {
  /** The rules version of the release that recorded the data. */
  readonly release: string;
  readonly source: 'database' | 'backup';
  /** The path of the program that opens the data. */
  readonly program: string;
  /** Registers the mock LMS. Its port is fixed, so the start waits while another test file uses it. */
  readonly hasLms?: boolean;
}

/** A class server with the data of a release, whose clock is set back so that none of that data has expired. */
export class UpgradedServer {
  readonly data: string;
  readonly process: ServerProcess;
  readonly url: string;
  readonly instructor: InstructorClient;
  readonly lms: LtiPlatform;

  private constructor(port: number, { program }: UpgradeOptions, recordedAt: number) {
    const setClock = `const { now } = Date; Date.now = () => now() - (${Date.now() - recordedAt});`;
    this.data = mkdtempSync(join(tmpdir(), 'cluster-room-upgrade-'));
    const nodeArguments = ['--import', `data:text/javascript,${setClock}`, program];
    this.process = new ServerProcess(port, ['--data', this.data], nodeArguments);
    this.url = this.process.url;
    this.instructor = new InstructorClient(this.url);
    this.lms = new LtiPlatform(LMS_PORT, `${this.url}/`);
  }

  static async start(options: UpgradeOptions): Promise<UpgradedServer> {
    const { release, source, hasLms } = options;
    const { recordedAt, password } = readJsonFixture<ServerFixture>(`${release}/center.json`);
    const server = new UpgradedServer(await findFreePort(), options, recordedAt);
    const { data, lms } = server;
    if (source === 'database') writeFileSync(join(data, 'classes.db'), readFixture(`${release}/classes.db`));
    else {
      const backup = join(data, 'center.backup');
      writeFileSync(backup, readFixture(`${release}/center.backup`));
      const args = ['class', 'restore', backup, '--data', data];
      expect(await runClusterRoomCli(args, { line() {}, error: expect.fail })).toBe(0);
    }
    if (hasLms) writeFileSync(join(data, 'lti.json'), JSON.stringify(lms.settings()));
    await server.process.start();
    if (hasLms) await vi.waitFor(() => lms.open(), { timeout: TEST_TIMEOUT_MS });
    // A generated password is not case-sensitive.
    await server.instructor.signIn(password.toUpperCase());
    return server;
  }

  async stop(): Promise<void> {
    await this.process.kill();
    await this.lms.close();
    rmSync(this.data, { recursive: true });
  }
}
