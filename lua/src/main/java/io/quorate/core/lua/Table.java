package io.quorate.core.lua;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A table: an array for the keys from 1 on, and a chained scatter table with Brent's variation for all others.
///
/// The manual leaves the order of keys and the length of a list with holes open, but programs depend on both. So sizes,
/// hashes and the choice of free nodes give the same results as those of Lua 5.1. No method looks at the metatable.
///
/// @see <a href="https://www.lua.org/doc/jucs05.pdf">The implementation of Lua 5.0, section 4</a>
public final class Table extends Entity {
    private static final int HEAD_BYTES = 64;

    private static final int ELEMENT_BYTES = 4;
    private static final int NODE_BYTES = 12;

    /// The memory of the headers of the arrays.
    private static final int PARTS_BYTES = 48;

    /// The key of an empty node is dropped if it is a longer string.
    private static final int KEPT_KEY_BYTES_MAX = 64;

    /// Keys above 2 to the power of this never lie in the array.
    private static final int ARRAY_BITS_MAX = 26;

    /// Most characters of a `__mode` that are looked at. Many tables may share a long one.
    private static final int MODE_LENGTH_MAX = 64;

    /// Ends a chain; also the result of a search that finds nothing.
    private static final int NONE = -1;

    /// Replaces the key of an empty node once nothing else refers to that key. A traversal may still come with an equal
    /// string, and has to find its place.
    private record Dead(int hash, int length) {}

    private static final Object[] NOTHING = {};
    private static final int[] NO_LINKS = {};
    private static final LuaString MODE = LuaString.constant("__mode");

    @Nullable
    Object[] array = NOTHING;

    /// The key and the value of each node. A key stays when its value is removed, because chains lead through it.
    private @Nullable Object[] nodes = NOTHING;

    /// The next node of each node's chain. The length is zero or a power of two.
    private int[] links = NO_LINKS;

    /// No node from this one on is free.
    private int freeEnd;

    @Nullable
    Table metatable;

    /// Null unless this table is older than the current call, which has changed it.
    @Nullable
    TableChanges changes;

    public Table(Lua lua) {
        super(lua, HEAD_BYTES);
    }

    /// A table with room for some elements and other keys.
    public Table(Lua lua, int elementCount, int keyCount) {
        this(lua);
        if (elementCount > 0 || keyCount > 0) resize(lua, elementCount, keyCount);
    }

    /// A table with the same content and order.
    public Table copy(Lua lua) {
        lua.allocate(bytes() - HEAD_BYTES);
        var copy = new Table(lua);
        copy.array = array.length == 0 ? array : array.clone();
        copy.nodes = nodes.clone();
        copy.links = links.clone();
        copy.freeEnd = freeEnd;
        copy.metatable = metatable;
        return copy;
    }

    /// Makes this table refuse all changes. Its values are not counted any more, unless others refer to them.
    public Table seal() {
        mark = FROZEN;
        if (serial > 0) serial = -serial;
        return this;
    }

    public boolean isSealed() {
        return serial < 0;
    }

    public void setMetatable(Lua lua, @Nullable Table next) {
        if (serial < lua.heap.firstSerial) beforeChange(lua);
        metatable = next;
    }

    // ---- Reading ----

    public @Nullable Object get(@Nullable Object key) {
        if (key instanceof LuaString name) return get(name);
        if (key instanceof Double number) return get(number.doubleValue());
        return key == null ? null : valueAt(find(key));
    }

    public @Nullable Object get(LuaString key) {
        return valueAt(find(key));
    }

    public @Nullable Object get(double key) {
        int index = (int) key;
        return index == key && index > 0 && index <= array.length ? array[index - 1] : valueAt(find(key));
    }

    private @Nullable Object valueAt(int node) {
        return node == NONE ? null : nodes[2 * node + 1];
    }

    @SuppressWarnings("ReferenceEquality") // saves the comparison of bytes
    private int find(LuaString key) {
        if (links.length == 0) return NONE;
        int hash = key.hashCode();
        int node = hash & links.length - 1;
        do {
            if (nodes[2 * node] instanceof LuaString its && (its == key || its.hashCode() == hash && its.equals(key))) {
                return node;
            }
            node = links[node];
        } while (node != NONE);
        return NONE;
    }

    private int find(double key) {
        int node = links.length == 0 ? NONE : home(key);
        while (node != NONE && !(nodes[2 * node] instanceof Double its && its == key)) node = links[node];
        return node;
    }

    @SuppressWarnings("ReferenceEquality") // other keys equal only themselves
    private int find(Object key) {
        if (key instanceof LuaString name) return find(name);
        if (key instanceof Double number) return find(number.doubleValue());
        int node = links.length == 0 ? NONE : home(key);
        while (node != NONE && nodes[2 * node] != key) node = links[node];
        return node;
    }

    /// The node where the chain of a key begins.
    private int home(@Nullable Object key) {
        if (key instanceof Double number) return home(number.doubleValue());
        int hash = key instanceof Boolean truth && truth ? 1 : 0;
        if (key instanceof LuaString name) hash = name.hashCode();
        if (key instanceof Entity entity) hash = (int) (entity.serial * 0x9E37_79B9_7F4A_7C15L >>> 32);
        return hash & links.length - 1;
    }

    private int home(double key) {
        long bits = key == 0 ? 0 : Double.doubleToRawLongBits(key);
        return Integer.remainderUnsigned((int) bits + (int) (bits >>> 32), links.length - 1 | 1);
    }

    /// The result of `#`: an index with a value whose successor has none, or 0.
    public int length() {
        long filled = array.length;
        long empty = filled + 1;
        if (filled > 0 && array[array.length - 1] == null) {
            empty = filled;
            filled = 0;
        } else {
            for (; get((double) empty) != null; empty *= 2) {
                filled = empty;
                if (2 * empty > Integer.MAX_VALUE - 2) return firstBorder();
            }
        }
        while (empty - filled > 1) {
            long middle = (filled + empty) / 2;
            if (get((double) middle) == null) empty = middle;
            else filled = middle;
        }
        return (int) filled;
    }

    private int firstBorder() {
        int border = 0;
        while (get(border + 1.0) != null) border++;
        return border;
    }

    // ---- Traversal, by places: first the elements, then the nodes ----

    /// The first place with a value from a place on; negative if there is none.
    public int next(Lua lua, int from) {
        int end = array.length + links.length;
        int place = from;
        while (place < end && value(place) == null) place++;
        lua.spend(1 + (place - from >> 2));
        return place < end ? place : NONE;
    }

    /// As [#placeOf], also for a key whose value was removed during a traversal.
    int formerPlaceOf(Object key) {
        int place = placeOf(key);
        if (place != NONE || links.length == 0 || !(key instanceof LuaString name)) return place;
        var dead = new Dead(name.hashCode(), name.length());
        int node = home(key);
        while (node != NONE && !dead.equals(nodes[2 * node])) node = links[node];
        return node == NONE ? NONE : array.length + node;
    }

    /// The place of a key; negative if the table does not have it.
    private int placeOf(Object key) {
        int index = indexOf(key);
        if (index > 0 && index <= array.length) return index - 1;
        int node = find(key);
        return node == NONE ? NONE : array.length + node;
    }

    public @Nullable Object key(int place) {
        return place < array.length ? Double.valueOf(place + 1) : nodes[2 * (place - array.length)];
    }

    public @Nullable Object value(int place) {
        return place < array.length ? array[place] : nodes[2 * (place - array.length) + 1];
    }

    /// The key as an `int`; 0 if it is none.
    private static int indexOf(@Nullable Object key) {
        return key instanceof Double number && number.intValue() == number ? number.intValue() : 0;
    }

    // ---- Writing ----

    public void set(Lua lua, int index, @Nullable Object value) {
        if (index > 0 && index <= array.length && serial >= lua.heap.firstSerial) {
            if (value instanceof Double) lua.allocate(Census.NUMBER_BYTES);
            array[index - 1] = value;
        } else {
            set(lua, Double.valueOf(index), value);
        }
    }

    /// Sets or removes a value. As in Lua, a new key takes a node even if its value is nil.
    ///
    /// @throws LuaError if the table is sealed, or the key is nil or NaN
    public void set(Lua lua, @Nullable Object key, @Nullable Object value) {
        if (serial < lua.heap.firstSerial) beforeChange(lua);
        if (key == null) throw lua.fault("table index is nil");
        lua.spendOnKey(key);
        if (key instanceof Double || value instanceof Double) lua.allocate(2 * Census.NUMBER_BYTES);
        int place = placeOf(key);
        if (place == NONE) {
            if (key instanceof Double number && number.isNaN()) throw lua.fault("table index is NaN");
            place = add(lua, key);
        }
        save(lua, place);
        put(place, value);
    }

    private void put(int place, @Nullable Object value) {
        if (place < array.length) array[place] = value;
        else nodes[2 * (place - array.length) + 1] = value;
    }

    private void beforeChange(Lua lua) {
        if (isSealed()) throw lua.fault("Attempt to modify a readonly table");
        if (changes == null) changes = lua.heap.journal().begin(lua, this);
        changes.prepare(lua);
    }

    private void save(Lua lua, int place) {
        if (changes != null) changes.save(lua, place);
    }

    /// Makes the array at least so long.
    void reserveElements(Lua lua, int length) {
        int keyCount = links.length;
        if (length > array.length) resize(lua, length, keyCount);
    }

    /// Finds a place for a key that the table does not have.
    private int add(Lua lua, Object key) {
        int place = placeFor(lua, key);
        if (place != NONE) return place;
        rehash(lua, key);
        return placeFor(lua, key);
    }

    /// As [#add]; negative if no node is free.
    private int placeFor(Lua lua, Object key) {
        int index = indexOf(key);
        if (index > 0 && index <= array.length) return index - 1;
        if (links.length == 0) return NONE;
        int node = home(key);
        save(lua, array.length + node);
        if (nodes[2 * node + 1] != null) {
            do {
                if (freeEnd == 0) return NONE;
            } while (nodes[2 * --freeEnd] != null);
            node = makeWay(lua, node, freeEnd);
        }
        nodes[2 * node] = key;
        return array.length + node;
    }

    /// Settles a collision, and returns the node for the new key. A key that is not at home gives way.
    private int makeWay(Lua lua, int taken, int free) {
        save(lua, array.length + free);
        int before = home(nodes[2 * taken]);
        links[free] = links[taken];
        if (before == taken) {
            links[taken] = free;
            return free;
        }
        while (links[before] != taken) before = links[before];
        save(lua, array.length + before);
        links[before] = free;
        links[taken] = NONE;
        nodes[2 * free] = nodes[2 * taken];
        nodes[2 * free + 1] = nodes[2 * taken + 1];
        nodes[2 * taken + 1] = null;
        return taken;
    }

    /// Resizes the table for its keys and one more. The array becomes the longest that is more than half full.
    private void rehash(Lua lua, Object newKey) {
        // Element b counts the indexes above 2^(b-1), up to 2^b.
        int[] indexCounts = new int[ARRAY_BITS_MAX + 1];
        int keyCount = 1;
        int indexCount = count(indexCounts, indexOf(newKey));
        for (int place = next(lua, 0); place != NONE; place = next(lua, place + 1)) {
            keyCount++;
            indexCount += count(indexCounts, place < array.length ? place + 1 : indexOf(key(place)));
        }
        int length = 0;
        int inArray = 0;
        int sum = 0;
        for (int bits = 0; bits <= ARRAY_BITS_MAX && (1 << bits) / 2 < indexCount; bits++) {
            sum += indexCounts[bits];
            if (indexCounts[bits] > 0 && sum > (1 << bits) / 2) {
                length = 1 << bits;
                inArray = sum;
            }
        }
        resize(lua, length, keyCount - inArray);
    }

    private static int count(int[] indexCounts, int index) {
        if (index < 1 || index > 1 << ARRAY_BITS_MAX) return 0;
        indexCounts[Integer.SIZE - Integer.numberOfLeadingZeros(index - 1)]++;
        return 1;
    }

    private void resize(Lua lua, int length, int keyCount) {
        int nodeCount = keyCount <= 1 ? keyCount : Integer.highestOneBit(keyCount - 1) << 1;
        lua.allocate(partBytes(length == array.length && changes == null ? 0 : length, nodeCount));
        @Nullable Object[] formerArray = array;
        @Nullable Object[] formerNodes = nodes;
        if (length != array.length || changes != null) array = Arrays.copyOf(array, length);
        nodes = nodeCount == 0 ? NOTHING : new Object[2 * nodeCount];
        links = nodeCount == 0 ? NO_LINKS : new int[nodeCount];
        Arrays.fill(links, NONE);
        freeEnd = nodeCount;
        for (int i = length; i < formerArray.length; i++) {
            if (formerArray[i] != null) put(placeFor(lua, Double.valueOf(i + 1)), formerArray[i]);
        }
        for (int i = formerNodes.length - 2; i >= 0; i -= 2) {
            Object key = formerNodes[i];
            if (key != null && formerNodes[i + 1] != null) put(placeFor(lua, key), formerNodes[i + 1]);
        }
    }

    // ---- Undoing changes ----

    /// Uses the very arrays of another table.
    void share(Table other) {
        array = other.array;
        nodes = other.nodes;
        links = other.links;
        freeEnd = other.freeEnd;
        metatable = other.metatable;
    }

    @SuppressWarnings("ReferenceEquality") // the same arrays
    boolean sharesArraysWith(Table other) {
        return array == other.array && nodes == other.nodes;
    }

    int link(int place) {
        return place < array.length ? NONE : links[place - array.length];
    }

    void restore(int place, @Nullable Object key, @Nullable Object value, int link) {
        put(place, value);
        if (place < array.length) return;
        nodes[2 * (place - array.length)] = key;
        links[place - array.length] = link;
    }

    // ---- Memory ----

    private static long partBytes(int length, int nodeCount) {
        return (length + nodeCount == 0 ? 0 : PARTS_BYTES)
                + (long) ELEMENT_BYTES * length
                + (long) NODE_BYTES * nodeCount;
    }

    @Override
    long bytes() {
        return HEAD_BYTES + partBytes(array.length, links.length);
    }

    @Override
    void showReferences(Census census) {
        census.foundVariable();
        census.reach(metatable);
        String mode =
                metatable != null && metatable.get(MODE) instanceof LuaString text ? text.text(MODE_LENGTH_MAX) : "";
        boolean hasWeakKeys = mode.contains("k");
        boolean hasWeakValues = mode.contains("v");
        boolean needsSweep = hasWeakKeys || hasWeakValues;
        for (Object element : array) census.reach(element, hasWeakValues);
        for (int i = 0; i < nodes.length; i += 2) {
            boolean isEmpty = nodes[i + 1] == null;
            boolean mayBeDropped = isEmpty && nodes[i] instanceof HeapObject key && !isKept(key);
            needsSweep |= mayBeDropped;
            if (!mayBeDropped) census.reach(nodes[i], hasWeakKeys);
            census.reach(nodes[i + 1], hasWeakValues);
        }
        if (needsSweep) census.sweepLater(this);
    }

    private static boolean isKept(HeapObject key) {
        return key instanceof LuaString name && name.length() <= KEPT_KEY_BYTES_MAX;
    }

    /// Removes the keys and values that a census has not reached.
    void sweep(Census census) {
        for (int i = 0; i < array.length; i++) if (census.isGarbage(array[i])) array[i] = null;
        for (int i = 0; i < nodes.length; i += 2) {
            boolean isDead = census.isGarbage(nodes[i]);
            if (isDead)
                nodes[i] =
                        nodes[i] instanceof LuaString name ? new Dead(name.hashCode(), name.length()) : new Dead(0, -1);
            if (isDead || census.isGarbage(nodes[i + 1])) nodes[i + 1] = null;
        }
    }
}
