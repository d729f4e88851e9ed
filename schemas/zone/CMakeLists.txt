maitred_room(zone DEPS formats generated runtime)
