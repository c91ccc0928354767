import { createHash } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { expect } from 'vitest';
import type { ApiCall } from '#api';
import type { ClassRecord, Gradebook } from '#classroom';
import type { InstructorApi } from '../../../src/app/classroom/instructor/data/instructor-api.ts';
import { createArchive } from '../../../src/app/classroom/instructor/retention/create-archive.ts';
import { readArchive } from '../../../src/app/classroom/instructor/retention/read-archive.ts';
import type { ArchiveRecords, ArchiveRows } from '../../../src/server/archive/archive-records.ts';
import { MIGRATIONS } from '../../../src/server/store/migrate.ts';
import { InstructorClient } from './instructor-client.ts';
import type { TestServer } from './test-server.ts';

/** An instructor who makes the same calls as the browser. */
export class Instructor {
  readonly client: InstructorClient;
  private readonly url: string;
  private readonly token: string;

  constructor(url: string, token: string) {
    this.url = url;
    this.token = token;
    this.client = new InstructorClient(url).setToken(token);
  }

  static async add({ url, trainer }: Pick<TestServer, 'url' | 'trainer'>, name: string): Promise<Instructor> {
    const { password } = await trainer.addInstructor(name);
    return new Instructor(url, await new InstructorClient(url).signIn(password, name));
  }

  readonly api: InstructorApi = async <T>({ method, url, response }: ApiCall<T>) => {
    const value = await this.client.request<T>(method, url.replace('./class/', ''));
    response?.parse(value);
    return { ok: true, value };
  };

  get<T>(path: string): Promise<T> {
    return this.client.request('GET', `trainer/${path}`);
  }

  gradebook({ id }: ClassRecord): Promise<Gradebook> {
    return this.get(`classes/${id}/gradebook`);
  }

  async download(record: ClassRecord): Promise<Uint8Array> {
    let pending = 0;
    const onPending = (count: number) => {
      pending = count;
    };
    const { signal } = new AbortController();
    const archive = await createArchive(this.api, record.id, { onProgress() {}, onPending, signal });
    if (pending > 0) return setTimeout(200).then(() => this.download(record));
    return new Uint8Array(await ((archive.ok && archive.value) || expect.fail()).file.arrayBuffer());
  }

  /** Sends a request that can take long. Unlike `client`, it has no timeout and leaves the response unparsed. */
  async send(method: string, path: string): Promise<Blob> {
    const headers = { authorization: `Bearer ${this.token}` };
    const response = await fetch(`${this.url}/class/trainer/${path}`, { method, headers });
    expect(response.status).toBe(200);
    return response.blob();
  }

  async upload(body: Blob | Uint8Array) {
    const headers = { authorization: `Bearer ${this.token}`, 'content-type': 'application/gzip' };
    const response = await fetch(`${this.url}/class/trainer/archives`, {
      method: 'POST',
      headers,
      body: body as Blob,
    });
    return (await response.json()) as { class: ClassRecord; isNew: boolean; code?: string };
  }

  async load(zip: Uint8Array) {
    const body = await readArchive(new File([new Uint8Array(zip)], 'Spring term (1).zip'), () => {});
    return this.upload(body.ok ? body.value : expect.fail(body.error.code));
  }
}

/** Returns the contents of a `records.json` with these rows. */
export const toArchiveRecords = (tables: ArchiveRows): ArchiveRecords => ({
  format: 'cluster-room-records',
  schema: Object.keys(MIGRATIONS).at(-1) ?? '',
  checksum: createHash('sha256').update(JSON.stringify(tables)).digest('hex'),
  tables,
});

export const listGrades = ({ rows }: Gradebook) =>
  Object.fromEntries(
    rows.map(({ name, total, cells }) => [name, [total, ...cells.map((cell) => cell?.percent ?? null)]]),
  );
