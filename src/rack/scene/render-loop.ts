import { Core, type Game } from 'phaser';

/** Runs Phaser's loop while something moves, and puts it to sleep otherwise. */
export class RenderLoop {
  readonly #game: Game;
  readonly #frameListeners = new Set<() => void>();
  #wakeRequest: number | null = null;
  #isPaused = false;
  #isDestroyed = false;
  #frames = 0;

  /** `update` runs before each frame is drawn, and returns whether another frame must follow. */
  constructor(game: Game, update: () => boolean) {
    this.#game = game;
    let isMoving = false;
    game.loop.sleep();
    game.events.on(Core.Events.POST_STEP, () => {
      isMoving = update();
    });
    game.events.on(Core.Events.POST_RENDER, () => {
      this.#frames += 1;
      if (!isMoving) game.loop.sleep();
      for (const listener of this.#frameListeners) listener();
    });
  }

  get framesDrawn(): number {
    return this.#frames;
  }

  /** Whether no frame is due. */
  get isIdle(): boolean {
    return this.#wakeRequest === null && !this.#game.loop.running;
  }

  /** Draws on the next animation frame, so that several changes share it. */
  requestFrame(): void {
    if (this.isIdle && !this.#isPaused) this.#wakeRequest = requestAnimationFrame(() => this.drawNow());
  }

  drawNow(): void {
    if (this.#wakeRequest !== null) cancelAnimationFrame(this.#wakeRequest);
    this.#wakeRequest = null;
    if (this.#isPaused || this.#isDestroyed) return;
    const { loop } = this.#game;
    if (loop.running) loop.tick();
    else loop.wake();
  }

  /** Stops drawing while the canvas is hidden or has no WebGL context. */
  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    if (isPaused) this.#game.loop.sleep();
  }

  /** Calls `listener` after each frame. Returns a function that unsubscribes. */
  onFrame(listener: () => void): () => void {
    this.#frameListeners.add(listener);
    return () => this.#frameListeners.delete(listener);
  }

  /** Destroys the game, which Phaser does on its next step. */
  destroy(): void {
    this.#isPaused = false;
    this.#game.destroy(true);
    this.drawNow();
    this.#isDestroyed = true;
  }
}
