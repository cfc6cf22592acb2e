// The arrows of the diagram: from producers to leaders, from leaders to followers, and from leaders to consumers.
// They are drawn between the boxes as the browser laid them out. Every arrow ends horizontally.

/** @typedef {[x: number, y: number]} Point */
/** @typedef {{ left: number, right: number, top: number, bottom: number, middle: number }} Box */

/** @param {HTMLElement} picture */
export function drawWires(picture) {
  const svg = picture.querySelector(".diagram-wires");
  if (!svg || picture.dataset.layout !== "diagram") return;
  const origin = svg.getBoundingClientRect();
  const em = parseFloat(getComputedStyle(svg).fontSize);
  const isStacked = picture.querySelector(".picture-stage.stacked") !== null;

  /**
   * In ems from the corner of the diagram.
   * @param {Element | null} element
   * @returns {Box}
   */
  function measure(element) {
    const { left, right, top, bottom } = element?.getBoundingClientRect() ?? origin;
    const [x, y] = [(/** @type {number} */ at) => (at - origin.left) / em, (/** @type {number} */ at) => (at - origin.top) / em];
    return { left: x(left), right: x(right), top: y(top), bottom: y(bottom), middle: y((top + bottom) / 2) };
  }

  /**
   * The sides of a replica's broker, at the height of its log.
   * @param {Element} replica
   * @returns {Box}
   */
  function measureReplica(replica) {
    const { left, right } = measure(replica.closest(".picture-broker"));
    return { ...measure(replica.querySelector(".diagram-log")), left, right };
  }

  const brokers = measure(picture.querySelector(".picture-nodes"));
  const paths = [];
  for (const leader of picture.querySelectorAll(".diagram-replica.leader")) {
    const log = measureReplica(leader);
    for (const producer of findProducers(picture, leader)) paths.push(...arrow("write", routeWrite(measure(producer), log, brokers), em));
    for (const follower of findReplicas(picture, leader).filter((replica) => replica.hasAttribute("data-fetching"))) {
      paths.push(...arrow("copy-of", (isStacked ? routeCopyDown : routeCopyAcross)(log, measureReplica(follower)), em));
    }
    for (const lane of leader.querySelectorAll(".diagram-lane")) {
      const consumer = findConsumer(picture, lane);
      // On a phone the consumers stand below the brokers.
      if (!consumer || measure(consumer).left < brokers.right) continue;
      // The arrow continues the mark of the commit, or the line of the lag.
      const end = lane.lastElementChild ? measure(lane.lastElementChild).right : measure(lane).left;
      const start = /** @type {Point} */ ([end, measure(lane).top + 0.1]);
      paths.push(...arrow("read", routeRead(start, measure(consumer), brokers), em));
    }
  }
  svg.replaceChildren(...paths);
}

/**
 * @param {HTMLElement} picture
 * @param {Element} replica
 */
export function findProducers(picture, replica) {
  return [...picture.querySelectorAll(".diagram-producer")]
    .filter((producer) => producer.getAttribute("data-topics")?.split(" ").includes(replica.getAttribute("data-topic") ?? ""));
}

/**
 * @param {HTMLElement} picture
 * @param {Element} lane
 */
export function findConsumer(picture, lane) {
  return [...picture.querySelectorAll(".diagram-consumer")]
    .find((consumer) => consumer.getAttribute("data-key") === lane.getAttribute("data-owner"));
}

/**
 * All replicas of the same partition.
 * @param {HTMLElement} picture
 * @param {Element} replica
 */
export function findReplicas(picture, replica) {
  return [...picture.querySelectorAll(".diagram-replica")]
    .filter((other) => other.getAttribute("data-key") === replica.getAttribute("data-key"));
}

/**
 * @param {Box} producer
 * @param {Box} leader
 * @param {Box} brokers
 * @returns {Point[]}
 */
function routeWrite(producer, leader, brokers) {
  const x = brokers.left - 1.35;
  /** @type {Point[]} */
  const start = [[producer.right < x ? producer.right : producer.left, producer.middle], [x, producer.middle]];
  if (leader.left - brokers.left < 1) return [...start, [x, leader.middle - 0.4], [leader.left, leader.middle - 0.4]];
  // Below the logs of the brokers in between.
  const [below, gap, y] = [leader.bottom + 1, leader.left - 0.95, leader.middle + 0.55];
  return [...start, [x, below], [gap, below], [gap, y], [leader.left, y]];
}

/**
 * @param {Box} leader
 * @param {Box} follower
 * @returns {Point[]}
 */
function routeCopyDown(leader, follower) {
  const [x, y] = [leader.left - 0.9, leader.middle + 0.5];
  return [[leader.left, y], [x, y], [x, follower.middle], [follower.left, follower.middle]];
}

/**
 * @param {Box} leader
 * @param {Box} follower
 * @returns {Point[]}
 */
function routeCopyAcross(leader, follower) {
  const direction = Math.sign(follower.left - leader.left);
  const [from, to] = direction > 0 ? [leader.right, follower.left] : [leader.left, follower.right];
  const y = leader.middle - 0.4;
  if (Math.abs(to - from) < 3) return [[from, y], [to, y]];
  // Around the broker in between, because followers copy from the leader and not from each other.
  const [out, back, below] = [from + 0.5 * direction, to - 0.95 * direction, leader.bottom + 0.5];
  return [[from, y], [out, y], [out, below], [back, below], [back, y], [to, y]];
}

/**
 * The last part is diagonal, because vertical parts of several arrows would run into each other.
 * @param {Point} start
 * @param {Box} consumer
 * @param {Box} brokers
 * @returns {Point[]}
 */
function routeRead(start, consumer, brokers) {
  return [start, [brokers.right + 0.2, start[1]], [consumer.left - 1.2, consumer.middle], [consumer.left, consumer.middle]];
}

/**
 * A line with rounded corners, and its head.
 * @param {string} kind
 * @param {Point[]} points in ems
 * @param {number} em in pixels
 */
function arrow(kind, points, em) {
  const pixels = (/** @type {Point} */ [x, y]) => `${(x * em).toFixed(1)} ${(y * em).toFixed(1)}`;
  const corners = points.slice(1, -1).map((corner, index) =>
    `L${pixels(towards(corner, points[index]))}Q${pixels(corner)} ${pixels(towards(corner, points[index + 2]))}`);
  const [x, y] = points[points.length - 1];
  const base = x - 0.5 * Math.sign(x - points[points.length - 2][0]);
  return [
    createPath(kind, `M${pixels(points[0])}${corners.join("")}L${pixels([base, y])}`),
    createPath(`${kind} head`, `M${pixels([x, y])}L${pixels([base, y - 0.3])}L${pixels([base, y + 0.3])}Z`),
  ];
}

/**
 * Where the rounding of a corner begins.
 * @param {Point} corner
 * @param {Point} neighbour
 * @returns {Point}
 */
function towards([x, y], [toX, toY]) {
  const share = Math.min(0.5, 0.4 / Math.hypot(toX - x, toY - y));
  return [x + (toX - x) * share, y + (toY - y) * share];
}

/**
 * @param {string} classes
 * @param {string} outline
 */
function createPath(classes, outline) {
  const path = document.createElementNS("http://www.w3.org/2000/svg", "path");
  path.setAttribute("class", classes);
  path.setAttribute("d", outline);
  return path;
}
