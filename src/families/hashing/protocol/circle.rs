//! The circle of points that the ring algorithms share.
//!
//! Positions are the 2⁶⁴ values of a hash, clockwise is upwards, and the value after the greatest is zero. A
//! key belongs to the first point at or after its position (Karger et al., STOC 1997).
//!
//! The points lie sorted in one array. Because positions are hashes, they are spread evenly, so a table over
//! the upper bits of a position says where in the array to look: a lookup costs two memory accesses and on
//! average one comparison, where a binary search would cost as many of each as the logarithm of the points.

use lamplight_protocol::NodeId;

/// One virtual node: a point on the circle and the node that it stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RingPoint {
    /// Where on the circle.
    pub position: u64,
    /// Whose point it is.
    pub node: NodeId,
}

/// The points of all nodes, sorted. Of two points at one position the lower node number comes first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Circle {
    points: Vec<RingPoint>,
    /// `starts[s]` is the index of the first point whose position has upper bits `s` or greater.
    starts: Vec<u32>,
    /// How far a position is shifted to leave its upper bits.
    shift: u32,
}

impl Default for Circle {
    fn default() -> Self {
        Self::new(Vec::new())
    }
}

impl Circle {
    /// The circle of these points, in whatever order they come.
    pub fn new(points: Vec<RingPoint>) -> Self {
        let bits = points.len().next_power_of_two().trailing_zeros().max(1);
        let shift = u64::BITS - bits;
        let sector = |point: &RingPoint| (point.position >> shift) as usize;
        let mut starts = vec![0; 1 << bits];
        for point in &points {
            if let Some(next) = starts.get_mut(sector(point) + 1) {
                *next += 1;
            }
        }
        let mut before = 0;
        for start in &mut starts {
            before += *start;
            *start = before;
        }
        // The table says where the points of each sector go. On average that is one, so little is left to be put in order.
        let (mut sorted, mut places) = (points.clone(), starts.clone());
        for point in points {
            let Some(place) = places.get_mut(sector(&point)) else { continue };
            if let Some(to) = sorted.get_mut(*place as usize) {
                *to = point;
            }
            *place += 1;
        }
        for mut at in 1..sorted.len() {
            while at > 0 && sorted.get(at) < sorted.get(at - 1) {
                sorted.swap(at, at - 1);
                at -= 1;
            }
        }
        Self { points: sorted, starts, shift }
    }

    /// Takes the points of some nodes off and puts others on.
    pub fn replace(&mut self, leaves: impl Fn(NodeId) -> bool, joining: impl IntoIterator<Item = RingPoint>) {
        let mut points = std::mem::take(&mut self.points);
        points.retain(|point| !leaves(point.node));
        points.extend(joining);
        *self = Self::new(points);
    }

    /// All points, clockwise from position zero.
    pub fn points(&self) -> &[RingPoint] {
        &self.points
    }

    /// The index in [`Circle::points`] of the first point at or after a position, clockwise (Dynamo §4.2). It is zero for an
    /// empty ring.
    #[inline]
    pub fn successor_index(&self, position: u64) -> usize {
        // The skipped points all lie before the position, so skipping them only saves time.
        let mut clockwise = self.points.iter().enumerate().skip(self.points_to_skip(position));
        match clockwise.find(|(_, point)| point.position >= position) {
            Some((index, _)) => index,
            // Past the last point, the ring wraps around to the first.
            None => 0,
        }
    }

    /// How many points precede the table's slot for this position's upper bits.
    #[inline]
    fn points_to_skip(&self, position: u64) -> usize {
        self.starts.get((position >> self.shift) as usize).map_or(0, |start| *start as usize)
    }

    /// The point at [`Circle::successor_index`]. Only an empty ring has none.
    #[inline]
    pub fn successor(&self, position: u64) -> Option<&RingPoint> {
        self.points.get(self.successor_index(position))
    }

    /// Every point once, clockwise from the first one at or after a position.
    pub fn walk(&self, position: u64) -> impl Iterator<Item = &RingPoint> {
        let (before, from) = self.points.split_at_checked(self.successor_index(position)).unwrap_or_default();
        from.iter().chain(before)
    }

    /// A key's preference list: the nodes in the order in which a clockwise walk from its position meets them. The walk skips
    /// the further points of a node that it has met, so that the first N are distinct nodes (Dynamo §4.3).
    pub fn distinct_nodes(&self, position: u64) -> impl Iterator<Item = NodeId> {
        let mut met = NodesMet::default();
        self.walk(position).map(|point| point.node).filter(move |node| met.insert(*node))
    }

    /// The bytes of the points and of the table over their upper bits.
    pub fn memory_bytes(&self) -> u64 {
        (size_of_val(self.points.as_slice()) + size_of_val(self.starts.as_slice())) as u64
    }
}

/// One bit for each node that a walk has met. A ring may have more nodes than a `NodeSet` holds.
#[derive(Default)]
struct NodesMet(Vec<u64>);

impl NodesMet {
    /// Returns whether the node is new.
    fn insert(&mut self, node: NodeId) -> bool {
        let (word, bit) = (node.index() / 64, 1 << (node.index() % 64));
        self.0.resize(self.0.len().max(word + 1), 0);
        self.0.get_mut(word).filter(|word| **word & bit == 0).map(|word| *word |= bit).is_some()
    }
}
