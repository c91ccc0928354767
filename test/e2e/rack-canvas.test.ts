import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { getBadgedArea } from '../../src/rack/scene/paint-group-badges.ts';
import type { Landmark } from '../../src/rack/scene/rack-scene.ts';
import type { DrawingCheck } from '../perf/room/drawings-page.ts';
import { type Site, servePages } from '../perf/sites.ts';
import {
  launchWithGpuCompositing,
  newPage,
  pageProblems,
  VIEWPORTS,
  waitForFrames,
} from '../support/browser.ts';
import { createContextLossScript, PRETEND_GPU_SCRIPT } from '../support/lose-context.ts';

const ROOM = 'window.__room';
/** A busy machine can take a long time to render a frame. */
const SLOW_POLL = { timeout: 30_000 } as const;
const shot = (page: Page): Promise<Buffer> => page.screenshot({ timeout: 120_000 });
const waitForRender = (page: Page): Promise<unknown> => page.evaluate(`${ROOM}.scene.screenshotReady()`);

/** The limit on the mean pixel difference (0 to 255), which allows for antialiasing. */
const MAX_PIXEL_DIFFERENCE = 1;

interface ScreenPoint {
  readonly x: number;
  readonly y: number;
}

async function openRoom(
  browser: Browser,
  site: Site,
  query: string,
  viewport: { width: number; height: number } = VIEWPORTS.laptop,
): Promise<Page> {
  const page = await newPage(browser, { reducedMotion: true, viewport });
  if (query.includes('gpu')) await page.addInitScript(PRETEND_GPU_SCRIPT);
  await page.goto(`${site.url}room.html?${query}`);
  await page.waitForFunction(`${ROOM} !== undefined`);
  return page;
}

async function portPosition(page: Page, port: string): Promise<ScreenPoint> {
  return (await page.evaluate(
    `${ROOM}.scene.screenPositionOf({ kind: 'port', port: '${port}' })`,
  )) as ScreenPoint;
}

async function drag(page: Page, from: string, to: string): Promise<void> {
  const [a, b] = [await portPosition(page, from), await portPosition(page, to)];
  await page.mouse.move(a.x, a.y);
  await page.mouse.down();
  await page.mouse.move((a.x + b.x) / 2, (a.y + b.y) / 2, { steps: 4 });
  await page.mouse.move(b.x, b.y, { steps: 4 });
  await page.mouse.up();
}

async function clickPort(page: Page, port: string): Promise<void> {
  const place = await portPosition(page, port);
  await page.mouse.click(place.x, place.y);
}

/** Returns the screen distance between two ports, as a measure of the zoom level. */
async function portDistance(page: Page): Promise<number> {
  const [a, b] = [await portPosition(page, 'LAN-SW1/1'), await portPosition(page, 'FE2/nic1')];
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** Dispatches a touch gesture. Each step lists the positions of all fingers. */
async function touch(page: Page, steps: readonly (readonly ScreenPoint[])[]): Promise<void> {
  const cdp = await page.context().newCDPSession(page);
  for (const [index, fingers] of steps.entries()) {
    const isFirst = (steps[index - 1] ?? []).length === 0;
    const type = fingers.length === 0 ? 'touchEnd' : isFirst ? 'touchStart' : 'touchMove';
    const touchPoints = fingers.map(({ x, y }, id) => ({ x, y, id }));
    await cdp.send('Input.dispatchTouchEvent', { type, touchPoints });
  }
  await cdp.detach();
  await waitForRender(page);
}

const takeIntents = (page: Page): Promise<unknown> => page.evaluate(`${ROOM}.intents.splice(0)`);

/** A modified room model in which one cable is removed and NODE1 is starting. */
const CHANGED = `(() => {
  const model = ${ROOM}.rooms.failure();
  const unplugged = (port) => port.cable === 'cable:2' ? { ...port, cable: null, link: 'empty', active: false } : port;
  return {
    ...model,
    cables: model.cables.filter((cable) => cable.id !== 'cable:2'),
    devices: model.devices.map((device) => device.name === 'NODE1'
      ? { ...device, powered: true, status: 'starting', led: 'activity' }
      : { ...device, ports: device.ports.map(unplugged) }),
  };
})()`;

/**
 * Keeps the camera from resting without moving it, by turning the wheel by `deltaY` before each frame, and applies
 * `change` on the way. Returns the number of color values that differ between that picture and the one at rest.
 */
async function countChangesAtRest(page: Page, deltaY: number, change = ''): Promise<unknown> {
  return page.evaluate(`(async () => {
    const canvas = document.querySelector('canvas');
    const read = () => canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
    for (let frame = 0; frame < 5; frame += 1) {
      if (frame === 2) { ${change} }
      canvas.dispatchEvent(new WheelEvent('wheel', { deltaY: ${deltaY}, clientX: 200, clientY: 400 }));
      await new Promise(requestAnimationFrame);
    }
    const moving = read();
    await ${ROOM}.scene.screenshotReady();
    return read().filter((value, index) => Math.abs(value - moving[index]) > 2).length;
  })()`);
}

/** Tests the canvas with a fixed room model and no engine. */
describe('the rack room canvas', () => {
  let site: Site;
  let browser: Browser;
  beforeAll(async () => {
    site = await servePages('room');
    browser = await launchWithGpuCompositing();
  });
  afterAll(async () => {
    await browser?.close();
    await site?.close();
  });

  it('looks the same whether it was updated or rebuilt', async () => {
    const page = await openRoom(browser, site, 'motion=none');
    const first = await shot(page);
    await page.evaluate(`${ROOM}.scene.update(${CHANGED})`);
    await waitForRender(page);
    const updated = await shot(page);
    expect(updated.equals(first)).toBe(false);
    await page.evaluate(`${ROOM}.scene.rebuild(${CHANGED})`);
    await waitForRender(page);
    expect((await shot(page)).equals(updated)).toBe(true);
    await page.evaluate(`${ROOM}.scene.update(${ROOM}.rooms.failure())`);
    await waitForRender(page);
    expect((await shot(page)).equals(first)).toBe(true);
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });

  it('shows the same room from its cached images, even if it changes during a camera move', async () => {
    const page = await openRoom(browser, site, 'motion=none', VIEWPORTS.phone);
    // The whole-room view cannot zoom out any further.
    expect(await countChangesAtRest(page, 100, `${ROOM}.scene.update(${CHANGED})`)).toBe(0);
    await page.evaluate(`${ROOM}.scene.zoomToDevice('dev:NODE2')`);
    await waitForRender(page);
    expect(await countChangesAtRest(page, 0, `${ROOM}.scene.update(${ROOM}.rooms.failure())`)).toBe(0);
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });

  it('renders each drawing as the browser does', async () => {
    const page = await newPage(browser);
    await page.goto(`${site.url}drawings.html`);
    for (const zoom of [0.8, 1.3, 3]) {
      const checks = (await page.evaluate(`checkDrawings(${zoom})`)) as readonly DrawingCheck[];
      expect(checks.length).toBeGreaterThan(30);
      expect(checks.filter(({ difference }) => !(difference < MAX_PIXEL_DIFFERENCE))).toEqual([]);
    }
    await page.context().close();
  });

  it('looks the same and accepts cables after its WebGL context is restored', async () => {
    const page = await openRoom(browser, site, 'motion=none&gpu');
    const first = await shot(page);
    await page.evaluate(createContextLossScript());
    await waitForRender(page);
    expect((await shot(page)).equals(first)).toBe(true);
    await drag(page, 'FE2/nic1', 'LAN-SW2/5');
    expect(await takeIntents(page)).toEqual([
      { type: 'connect', from: 'FE2/nic1', to: 'LAN-SW2/5', cableKind: 'auto' },
    ]);
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });

  it('shows changes made while its WebGL context was lost', async () => {
    const page = await openRoom(browser, site, 'motion=none&gpu');
    await page.evaluate(`${ROOM}.scene.update(${CHANGED})`);
    await waitForRender(page);
    const expected = await shot(page);
    await page.evaluate(`${ROOM}.scene.update(${ROOM}.rooms.failure())`);
    await waitForRender(page);
    await page.evaluate(createContextLossScript(`${ROOM}.scene.update(${CHANGED})`));
    await waitForRender(page);
    expect((await shot(page)).equals(expected)).toBe(true);
    await page.context().close();
  });

  it('connects ports with a drag or two clicks, and cancels on Escape', async () => {
    const page = await openRoom(browser, site, 'motion=none');
    await drag(page, 'FE2/nic1', 'LAN-SW2/5');
    expect(await takeIntents(page)).toEqual([
      { type: 'connect', from: 'FE2/nic1', to: 'LAN-SW2/5', cableKind: 'auto' },
    ]);
    await page.evaluate(`${ROOM}.scene.setCable('crossover')`);
    await clickPort(page, 'FE1/nic2');
    await clickPort(page, 'FE2/nic2');
    expect(await takeIntents(page)).toEqual([
      { type: 'connect', from: 'FE1/nic2', to: 'FE2/nic2', cableKind: 'crossover' },
    ]);
    await clickPort(page, 'FE1/nic2');
    await page.keyboard.press('Escape');
    await clickPort(page, 'FE2/nic2');
    await page.keyboard.press('Escape');
    expect(await takeIntents(page)).toEqual([]);
    await drag(page, 'NODE2/nic1', 'LAN-SW1/9');
    expect(await takeIntents(page)).toEqual([
      { type: 'disconnect', cable: 'cable:2', port: 'NODE2/nic1' },
      { type: 'connect', from: 'LAN-SW1/2', to: 'LAN-SW1/9', cableKind: 'lan' },
    ]);
    await page.context().close();
  });

  it('hit-tests ports correctly after zooming at every screen size', async () => {
    for (const viewport of Object.values(VIEWPORTS)) {
      const page = await openRoom(browser, site, 'motion=none', viewport);
      await page.evaluate(`${ROOM}.scene.zoomToPort('NODE2/hba2')`);
      await waitForRender(page);
      const place = await portPosition(page, 'NODE2/hba2');
      expect(place.x).toBeGreaterThan(0);
      expect(place.x).toBeLessThan(viewport.width);
      await clickPort(page, 'NODE2/hba2');
      await page.evaluate(`${ROOM}.scene.fit()`);
      await waitForRender(page);
      await clickPort(page, 'FC-SW1/3');
      expect(await takeIntents(page)).toEqual([
        { type: 'connect', from: 'NODE2/hba2', to: 'FC-SW1/3', cableKind: 'auto' },
      ]);
      await page.context().close();
    }
  });

  it('zooms around the pointer with the wheel and toggles device zoom on double-click', async () => {
    const page = await openRoom(browser, site, 'motion=none');
    const whole = await portDistance(page);
    const before = await portPosition(page, 'NODE2/nic1');
    await page.mouse.move(before.x, before.y);
    for (let turn = 0; turn < 3; turn += 1) await page.mouse.wheel(0, -160);
    await expect.poll(() => portDistance(page), SLOW_POLL).toBeGreaterThan(whole * 2);
    await waitForRender(page);
    const after = await portPosition(page, 'NODE2/nic1');
    expect(Math.hypot(after.x - before.x, after.y - before.y)).toBeLessThan(3);
    await page.evaluate(`${ROOM}.scene.fit()`);
    await waitForRender(page);
    const vent = { x: before.x - 20, y: before.y + 30 };
    await page.mouse.dblclick(vent.x, vent.y);
    await waitForRender(page);
    const close = await portDistance(page);
    expect(close).toBeGreaterThan(whole * 1.3);
    // The zoomed device fills the center. Double-clicking it again zooms out.
    await page.mouse.dblclick(720, 450);
    await waitForRender(page);
    expect(await portDistance(page)).toBeCloseTo(whole, 0);
    await page.context().close();
  });

  it('keeps a server’s group badges in view when it zooms to the server', async () => {
    const page = await openRoom(browser, site, 'motion=none', VIEWPORTS.phone);
    await page.evaluate(`{
      const model = ${ROOM}.rooms.failure();
      const groups = [{ name: 'Cluster Group', tone: 'good' }];
      ${ROOM}.scene.update({ ...model, devices: model.devices.map((device) => ({ ...device, groups })) });
      ${ROOM}.scene.zoomToDevice('dev:NODE2');
    }`);
    await waitForRender(page);
    const landmarks = (await page.evaluate(`${ROOM}.scene.listLandmarks()`)) as readonly Landmark[];
    const { area } = landmarks.find(({ name }) => name === 'NODE2') ?? expect.fail();
    const zoom = (await page.evaluate(`${ROOM}.scene.zoom()`)) as number;
    const badged = getBadgedArea({ ...area, width: area.width / zoom });
    expect(Math.floor(area.x + badged.width * zoom)).toBeLessThanOrEqual(VIEWPORTS.phone.width);
    await page.context().close();
  });

  it('supports pinch, pan and double-tap gestures', async () => {
    const page = await openRoom(browser, site, 'motion=none', VIEWPORTS.phone);
    const whole = await portDistance(page);
    const apart = (gap: number): readonly ScreenPoint[] => [
      { x: 195 - gap, y: 420 },
      { x: 195 + gap, y: 420 },
    ];
    await touch(page, [apart(30), apart(60), apart(100), []]);
    const pinched = await portDistance(page);
    expect(pinched / whole).toBeGreaterThan(2.5);
    expect(pinched / whole).toBeLessThan(4.5);
    expect(await takeIntents(page)).toEqual([]);
    const before = await portPosition(page, 'NODE2/nic1');
    // Start between the racks, where there is nothing to drag.
    const start = { x: 195, y: 800 };
    await touch(page, [[start], [{ x: start.x + 20, y: start.y }], [{ x: start.x + 60, y: start.y }], []]);
    expect((await portPosition(page, 'NODE2/nic1')).x - before.x).toBeGreaterThan(35);
    await page.evaluate(`${ROOM}.scene.fit()`);
    await waitForRender(page);
    const tap = {
      x: (await portPosition(page, 'ARRAY1/a0')).x - 30,
      y: (await portPosition(page, 'ARRAY1/a0')).y,
    };
    await touch(page, [[tap], [], [tap], []]);
    expect(await portDistance(page)).toBeGreaterThan(whole * 1.3);
    await page.context().close();
  });

  it('ignores an update that arrives after it is destroyed', async () => {
    const page = await openRoom(browser, site, '');
    await page.evaluate(`{
      ${ROOM}.scene.destroy();
      ${ROOM}.scene.update(${CHANGED});
    }`);
    await waitForFrames(page);
    expect(pageProblems(page)).toEqual([]);
    await page.context().close();
  });

  it('renders no frames while idle with reduced motion', async () => {
    const page = await openRoom(browser, site, 'motion=none');
    const before = await page.evaluate(`${ROOM}.scene.framesDrawn()`);
    await waitForFrames(page, 60);
    expect(await page.evaluate(`${ROOM}.scene.framesDrawn()`)).toBe(before);
    await page.context().close();
  });
});
