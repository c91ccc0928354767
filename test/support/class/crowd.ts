import WebSocket from 'ws';
import type { Down } from '#classroom';
import { simVersion } from '#domain';

/** Statistics shared by all desks in a load test. */
export interface CrowdTraffic {
  /** The delivery latency of each instructor command received over an open connection, in ms. */
  readonly delays: number[];
  /** The duration of each disconnection, in ms. */
  readonly outages: number[];
  /** The number of log entries that the server acknowledged and later lost. */
  lost: number;
}

const LONGEST_DEED_MS = 300;

/**
 * A desk that responds to each instructor command with a log entry but runs no simulation. With 2,000
 * simulations, the test would measure the client machine instead of the server.
 */
export class CrowdDesk {
  have = 0;
  private seq = 0;
  private acknowledged = 0;
  private cutAt: number | null = null;
  private isClosed = false;
  private socket: WebSocket | null = null;
  private readonly token: string;
  private readonly servers: readonly string[];
  private readonly traffic: CrowdTraffic;
  private calls: number;

  /**
   * @param first The index of the first server to use. Each reconnection uses the next, as with a load
   * balancer.
   */
  constructor(token: string, servers: readonly string[], first: number, traffic: CrowdTraffic) {
    this.token = token;
    this.servers = servers;
    this.calls = first;
    this.traffic = traffic;
    this.call(200);
  }

  isAllKept(): boolean {
    return this.acknowledged === this.seq;
  }

  close(): void {
    this.isClosed = true;
    this.socket?.terminate();
  }

  private call(waitMs: number): void {
    const server = this.servers[this.calls % this.servers.length] ?? '';
    this.calls += 1;
    const socket = new WebSocket(`${server.replace('http', 'ws')}/class/line`);
    this.socket = socket;
    let isWelcome = false;
    socket.on('open', () => this.send({ t: 'hello', token: this.token, have: this.have, simVersion }));
    socket.on('message', (data) => {
      const message = JSON.parse(String(data)) as Down;
      if (message.t === 'welcome') isWelcome = true;
      this.hear(message);
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      this.cutAt ??= Date.now();
      if (this.isClosed) return;
      const wait = isWelcome ? 200 : waitMs;
      setTimeout(() => this.call(Math.min(wait * 2, 5000)), wait * (0.5 + Math.random()));
    });
  }

  private hear(message: Down): void {
    const { traffic } = this;
    if (message.t === 'welcome') {
      traffic.lost += Math.max(0, this.acknowledged - message.kept.seq);
      if (this.cutAt !== null) traffic.outages.push(Date.now() - this.cutAt);
      this.cutAt = null;
      if (message.kept.seq < this.seq) this.tell(message.kept.seq);
    } else if (message.t === 'kept') this.acknowledged = message.seq;
    else if (message.t === 'orders') {
      for (const { given } of message.orders) traffic.delays.push(Date.now() - given);
      this.have = message.upTo;
      const before = this.seq;
      this.seq += message.orders.length;
      // Simulate browser processing time. Simultaneous replies would make this process the bottleneck.
      setTimeout(() => this.tell(before), Math.random() * LONGEST_DEED_MS);
    }
  }

  private tell(after: number): void {
    const entries = Array.from({ length: this.seq - after }, (_, index) => ({
      seq: after + index + 1,
      at: 0,
      actor: 'trainee:1',
      command: { type: 'pauseNode', node: 'NODE2' },
    }));
    const state = { now: 0, hash: null, hints: 0, isHandRaised: false, isLent: false };
    this.send({ t: 'log', attempt: 1, from: after + 1, entries, have: this.have, ...state });
  }

  private send(message: object): void {
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(message));
  }
}
