import WebSocket from 'ws';
import type { ServerMessage } from '#classroom';
import { simVersion } from '#domain';

/** Statistics shared by all desks in a load test. */
export interface LoadTestStats {
  /** The delivery latency of each instructor command received over an open connection, in ms. */
  readonly delays: number[];
  /** The duration of each disconnection, in ms. */
  readonly outages: number[];
  /** The number of log entries that the server acknowledged and later lost. */
  lost: number;
}

const MAX_REPLY_DELAY_MS = 300;

/**
 * A desk that responds to each instructor command with a log entry but runs no simulation. With 2,000
 * simulations, the test would measure the client machine instead of the server.
 */
export class LoadTestDesk {
  have = 0;
  private seq = 0;
  private acknowledged = 0;
  private disconnectedAt: number | null = null;
  private isClosed = false;
  private socket: WebSocket | null = null;
  private readonly token: string;
  private readonly servers: readonly string[];
  private readonly traffic: LoadTestStats;
  private nextServerIndex: number;

  /**
   * @param first The index of the first server to use. Each reconnection uses the next, as with a load
   * balancer.
   */
  constructor(token: string, servers: readonly string[], first: number, traffic: LoadTestStats) {
    this.token = token;
    this.servers = servers;
    this.nextServerIndex = first;
    this.traffic = traffic;
    this.connect(200);
  }

  isFullyAcknowledged(): boolean {
    return this.acknowledged === this.seq;
  }

  close(): void {
    this.isClosed = true;
    this.socket?.terminate();
  }

  private connect(waitMs: number): void {
    const server = this.servers[this.nextServerIndex % this.servers.length] ?? '';
    this.nextServerIndex += 1;
    const socket = new WebSocket(`${server.replace('http', 'ws')}/class/line`);
    this.socket = socket;
    let wasAccepted = false;
    socket.on('open', () => this.send({ t: 'hello', token: this.token, have: this.have, simVersion }));
    socket.on('message', (data) => {
      const message = JSON.parse(String(data)) as ServerMessage;
      if (message.t === 'welcome') wasAccepted = true;
      this.handleMessage(message);
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      this.disconnectedAt ??= Date.now();
      if (this.isClosed) return;
      const wait = wasAccepted ? 200 : waitMs;
      setTimeout(() => this.connect(Math.min(wait * 2, 5000)), wait * (0.5 + Math.random()));
    });
  }

  private handleMessage(message: ServerMessage): void {
    const { traffic } = this;
    if (message.t === 'welcome') {
      traffic.lost += Math.max(0, this.acknowledged - message.kept.seq);
      if (this.disconnectedAt !== null) traffic.outages.push(Date.now() - this.disconnectedAt);
      this.disconnectedAt = null;
      if (message.kept.seq < this.seq) this.sendLog(message.kept.seq);
    } else if (message.t === 'kept') this.acknowledged = message.seq;
    else if (message.t === 'orders') {
      for (const { given } of message.orders) traffic.delays.push(Date.now() - given);
      this.have = message.upTo;
      const before = this.seq;
      this.seq += message.orders.length;
      // Simulate browser processing time. Simultaneous replies would make this process the bottleneck.
      setTimeout(() => this.sendLog(before), Math.random() * MAX_REPLY_DELAY_MS);
    }
  }

  private sendLog(after: number): void {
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
